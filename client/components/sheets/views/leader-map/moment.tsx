import { formatClock } from '#shared/i18n/format.ts'
import type { LeaderMapText } from '#shared/lesson/sheets/leader-map/en.ts'
import type { LeaderMoment, Leadership } from '#shared/lesson/sheets/leader-map/shape.ts'
import { unreachable } from '#shared/sim/model/assert.ts'
import { InvariantStatusIcon } from '../../../panels.tsx'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { PartitionGlyph } from '../../../stage/rift.tsx'
import { ReplayLink, useOwnNode } from '../../parts/origin.tsx'

function Leader({ reign: { node, term }, state = 'ok' }: { reign: Leadership; state?: 'ok' | 'paused' | 'crashed' }) {
  const ownNode = useOwnNode()
  return (
    <NodeGlyph
      letter={node}
      isOwn={node === ownNode}
      fill="full"
      isLeader
      state={state}
      badge={`T${term}`}
      sizePx={76}
    />
  )
}

function describeMoment(moment: LeaderMoment, t: LeaderMapText) {
  switch (moment.kind) {
    case 'two-leaders':
      return {
        sentence: t.twoLeaders(moment.old, moment.next),
        picture: (
          <>
            <Leader reign={moment.old} />
            {moment.isPartitioned && <PartitionGlyph heightPx={54} label={t.cutOffFrom} />}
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
      return { sentence: t.violated(moment.invariant), picture: <InvariantStatusIcon state="broken" sizePx={40} /> }
    default:
      return unreachable(moment)
  }
}

/** The left half of a row: what happened, as glyphs and one sentence. Shows instructions if there is no moment. */
export function MomentSummary({ moment, t }: { moment: LeaderMoment | undefined; t: LeaderMapText }) {
  if (moment === undefined) return <p class="leaders-moment quiet">{t.noMoment}</p>
  const { picture, sentence } = describeMoment(moment, t)
  return (
    <div class="leaders-moment">
      <div class="leaders-picture">{picture}</div>
      <p>
        <small class="mono">{formatClock(moment.atMs, 'm:ss')}</small> <ReplayLink atMs={moment.atMs} />
        <br />
        {sentence}
      </p>
    </div>
  )
}
