import type { Mission } from '#shared/sim/model/mission.ts'
import { resolveText } from '#shared/describe/resolve-text.ts'
import type { Level, Self, SimMs } from '#shared/sim/model/types.ts'
import type { QualitySummary } from '#shared/analysis/public-results.ts'
import { texts } from '#text/play'
import { formatClock } from '#shared/i18n/format.ts'

/** Maximum number of questionable decisions listed, earliest first. */
export const LISTED_MISTAKES_MAX = 3

/**
 * Describes briefly what prompted a decision. Timers are not named, because the chosen action identifies them better.
 */
function describeTrigger(mission: Mission, about: string): string {
  const [triggerKind = '', name = ''] = about.split(' ')
  if (triggerKind === 'message') return mission.protocol.messages[name]?.label ?? name
  if (triggerKind === 'timer') return texts.decidedOn.timer
  return triggerKind === 'request' ? texts.decidedOn.request : texts.decidedOn.start
}

/**
 * Shows the student's first questionable decisions, each with its mistake and a rule that applied.
 * `selfAt` returns the node's state at that time, or its last known state.
 */
export function DecisionReview({
  quality: { mistakes },
  mission,
  level,
  selfAt,
}: {
  quality: QualitySummary
  mission: Mission
  level: Level
  selfAt: (atMs: SimMs) => Self
}) {
  if (mistakes.length === 0) return null
  return (
    <section class="decisions">
      <h2>{texts.lookAgain}</h2>
      <ul>
        {mistakes.slice(0, LISTED_MISTAKES_MAX).map(({ atMs, fact, about, choice, mistake, applicableRules }) => {
          const rule = applicableRules
            .map(id => mission.protocol.rules[id]?.sentence)
            .find(sentence => sentence !== undefined)
          return (
            <li key={fact}>
              <b>{texts.decidedAt({ time: formatClock(atMs, 'm:ss') })}</b>{' '}
              <span class="mono">{describeTrigger(mission, about)}</span>:{' '}
              {choice === 'nothing'
                ? texts.didNothing
                : (mission.protocol.actions[choice]?.label(selfAt(atMs)) ?? choice)}
              {mistake !== null && <small>{mission.view.describeMistake(selfAt(atMs).id, mistake).sentence}</small>}
              {rule !== undefined && (
                <small>
                  {texts.wouldHave} {resolveText(rule, mission, level)}
                </small>
              )}
            </li>
          )
        })}
      </ul>
    </section>
  )
}
