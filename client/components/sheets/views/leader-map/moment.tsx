import { formatClock } from '#shared/i18n/format.ts'
import type { LeaderMapText } from '#shared/lesson/sheets/leader-map/en.ts'
import type { LeaderMoment, Leadership } from '#shared/lesson/sheets/leader-map/shape.ts'
import { unreachable } from '#shared/sim/model/assert.ts'
import { LampGlyph } from '../../../panels.tsx'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { Rift } from '../../../stage/rift.tsx'
import { SeeIt, useOwnNode } from '../../parts/origin.tsx'

function Leader({ reign: { node, term }, state = 'ok' }: { reign: Leadership; state?: 'ok' | 'paused' | 'crashed' }) {
  const own = useOwnNode()
  return <NodeGlyph letter={node} own={node === own} fill="full" pennant state={state} tab={`T${term}`} sizePx={76} />
}

function shown(moment: LeaderMoment, t: LeaderMapText) {
  switch (moment.kind) {
    case 'two-leaders':
      return {
        sentence: t.twoLeaders(moment.old, moment.next),
        picture: (
          <>
            <Leader reign={moment.old} />
            {moment.isPartitioned && <Rift heightPx={54} label={t.cutOffFrom} />}
            <Leader reign={moment.next} />
          </>
        ),
      }
    case 'paused':
    case 'crashed':
      return {
        sentence: t[moment.kind](moment.leader),
        picture: <Leader reign={moment.leader} state={moment.kind} />,
      }
    case 'expired':
      return {
        sentence: t.expired(moment.times),
        picture: <PacketGlyph family="customer" letter="P" sizePx={34} />,
      }
    case 'breached':
      return { sentence: t.violated(moment.invariant), picture: <LampGlyph state="broken" sizePx={40} /> }
    default:
      return unreachable(moment)
  }
}

/** The left half of a row: what happened, as glyphs and one sentence. Shows instructions if there is no moment. */
export function MomentShown({ moment, t }: { moment: LeaderMoment | undefined; t: LeaderMapText }) {
  if (moment === undefined) return <p class="leaders-moment quiet">{t.noMoment}</p>
  const { picture, sentence } = shown(moment, t)
  return (
    <div class="leaders-moment">
      <div class="leaders-picture">{picture}</div>
      <p>
        <small class="mono">{formatClock(moment.atMs, 'm:ss')}</small> <SeeIt atMs={moment.atMs} />
        <br />
        {sentence}
      </p>
    </div>
  )
}
