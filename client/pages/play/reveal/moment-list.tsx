import { texts } from '../../../texts/reveal.ts'
import type { Moment } from '#shared/reveal/moments.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { clockText } from '#shared/i18n/format.ts'
import { momentWords } from '../../../localized/reveal-words.ts'

/** The replay opens so long before a moment, in ms. */
const RUN_UP_MS = 3_000
export const justBefore = (atMs: SimMs): SimMs => Math.max(0, atMs - RUN_UP_MS)

/** Moments, each with its reason, and each a way to that second of the replay. */
export function MomentList({
  moments,
  scenario,
  onReplay,
  isNumbered = false,
}: {
  moments: readonly Moment[]
  scenario: Scenario
  onReplay: (hash: string) => void
  /** As on the line of time. Other lists have no numbers, or one moment would have two. */
  isNumbered?: boolean
}) {
  return (
    <ol class="moment-list">
      {moments.map((moment, at) => {
        const [what, why] = momentWords(moment, scenario)
        const time = clockText(moment.atMs, 'm:ss')
        const broken = moment.kind === 'decision' ? scenario.claims[moment.broke ?? ''] : undefined
        return (
          <li key={at}>
            <button
              type="button"
              title={texts.moment.watch(time)}
              onClick={() => onReplay(`#t=${justBefore(moment.atMs)}`)}
            >
              <b class="moment-number" aria-hidden="true">
                {isNumbered ? at + 1 : '?'}
              </b>
              <span>
                <time class="mono">{time}</time> {what} <b>{why}</b>
                {broken !== undefined && <small>{texts.moment.promise(broken.words)}</small>}
              </span>
            </button>
          </li>
        )
      })}
    </ol>
  )
}
