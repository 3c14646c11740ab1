import { clockText } from '#shared/i18n/format.ts'
import type { LeaderMapWords } from '#shared/lesson/sheets/leader-map/en.ts'
import type { Moment, Reign } from '#shared/lesson/sheets/leader-map/shape.ts'
import { unreachable } from '#shared/sim/model/assert.ts'
import { LampGlyph } from '../../../panels.tsx'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { Rift } from '../../../stage/rift.tsx'
import { SeeIt, useOwnNode } from '../../parts/origin.tsx'

function Leader({ reign: { node, term }, state = 'ok' }: { reign: Reign; state?: 'ok' | 'paused' | 'crashed' }) {
  const own = useOwnNode()
  return <NodeGlyph letter={node} own={node === own} fill="full" pennant state={state} tab={`T${term}`} sizePx={76} />
}

function shown(moment: Moment, words: LeaderMapWords) {
  switch (moment.kind) {
    case 'two-leaders':
      return {
        sentence: words.twoLeaders(moment.old, moment.next),
        picture: (
          <>
            <Leader reign={moment.old} />
            {moment.isCut && <Rift heightPx={54} label={words.cut} />}
            <Leader reign={moment.next} />
          </>
        ),
      }
    case 'paused':
    case 'crashed':
      return {
        sentence: words[moment.kind](moment.leader),
        picture: <Leader reign={moment.leader} state={moment.kind} />,
      }
    case 'expired':
      return {
        sentence: words.expired(moment.times),
        picture: <PacketGlyph family="customer" letter="P" sizePx={34} />,
      }
    case 'breached':
      return { sentence: words.violated(moment.invariant), picture: <LampGlyph state="broken" sizePx={40} /> }
    default:
      return unreachable(moment)
  }
}

/** The left half of a row: what happened, as glyphs and one sentence. Shows instructions if there is no moment. */
export function MomentShown({ moment, words }: { moment: Moment | undefined; words: LeaderMapWords }) {
  if (moment === undefined) return <p class="leaders-moment quiet">{words.noMoment}</p>
  const { picture, sentence } = shown(moment, words)
  return (
    <div class="leaders-moment">
      <div class="leaders-picture">{picture}</div>
      <p>
        <small class="mono">{clockText(moment.atMs, 'm:ss')}</small> <SeeIt atMs={moment.atMs} />
        <br />
        {sentence}
      </p>
    </div>
  )
}
