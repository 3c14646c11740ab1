import { texts } from '../../../texts/debrief.ts'
import type { Moment } from '#shared/debrief/moments.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { describeMoment } from '../../../localized/debrief-text.ts'

/** How long before a moment the replay starts. */
const LEAD_IN_MS = 3_000
export const replayStartMs = (atMs: SimMs): SimMs => Math.max(0, atMs - LEAD_IN_MS)

/**
 * Lists notable moments of the round, such as decisions and violations, with their explanations. Each one opens the
 * replay at that time.
 */
export function MomentList({
  moments,
  mission,
  onReplay,
  isNumbered = false,
}: {
  moments: readonly Moment[]
  mission: Mission
  onReplay: (hash: string) => void
  /** Numbers the items to match the timeline. Only one list may do so, or a moment would have two numbers. */
  isNumbered?: boolean
}) {
  return (
    <ol class="moment-list">
      {moments.map((moment, index) => {
        const [what, why] = describeMoment(moment, mission)
        const time = formatClock(moment.atMs, 'm:ss')
        const violatedInvariant =
          moment.kind === 'decision' ? mission.scoring.invariants[moment.violatedInvariant ?? ''] : undefined
        return (
          <li key={index}>
            <button
              type="button"
              title={texts.moment.watch(time)}
              onClick={() => onReplay(`#t=${replayStartMs(moment.atMs)}`)}
            >
              <b class="moment-number" aria-hidden="true">
                {isNumbered ? index + 1 : '?'}
              </b>
              <span>
                <time class="mono">{time}</time> {what} <b>{why}</b>
                {violatedInvariant !== undefined && <small>{texts.moment.promise(violatedInvariant.statement)}</small>}
              </span>
            </button>
          </li>
        )
      })}
    </ol>
  )
}
