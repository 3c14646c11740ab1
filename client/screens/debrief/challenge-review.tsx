import type { Mission } from '#shared/sim/model/mission.ts'
import type { ChallengeOutcome } from '#shared/sim/model/results.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { texts } from '#text/stages'
import { ChallengeGoal } from '../../components/mission-stage/challenge-goal.tsx'
import { buildSliders, formatValueWithUnit } from '../../model/student/sliders.ts'

/** Describes each slider with its value, or with its value for each peer if those differ. */
function describeSettings(mission: Mission, self: Self): string[] {
  const sliders = self.peers.flatMap(peer => buildSliders(mission, self, peer).map(slider => ({ peer, slider })))
  const settings = new Map<string, string>()
  for (const {
    slider: { name, label, value, unit },
  } of sliders) {
    // A slider that sets the same field for all peers at once adds nothing.
    if (settings.has(name)) continue
    const byPeer = sliders.filter(({ slider }) => slider.label === label)
    const values = byPeer.every(({ slider }) => slider.value === value)
      ? [formatValueWithUnit(value, unit)]
      : byPeer.map(({ peer, slider }) => `${peer} ${formatValueWithUnit(slider.value, unit)}`)
    settings.set(name, `${label} (${values.join(', ')})`)
  }
  return [...settings.values()]
}

interface ChallengeReviewProps {
  mission: Mission
  outcome: ChallengeOutcome
  /** The student's node at the end. Null if it was down, or if the challenge has no sliders. */
  finalSelf: Self | null
}

/** Shows how a challenge ended. The explanation gives the solution away, so it is folded if the goal was missed. */
export function ChallengeReview({ mission, outcome, finalSelf }: ChallengeReviewProps) {
  const { title, explanation, hints } = mission.stages.challenge
  const missed = outcome.objectives.filter(({ isMet }) => !isMet).map(({ metric }) => metric)
  const causes = [...missed, ...(outcome.violations > 0 ? ['violations'] : [])].flatMap(id => hints[id] ?? [])
  const settings = finalSelf === null ? [] : describeSettings(mission, finalSelf)
  return (
    <section class="debrief-challenge">
      <h2 class="debrief-headline">
        {outcome.isMet ? texts.met : texts.missed} <small>{title}</small>
      </h2>
      <ChallengeGoal mission={mission} outcome={outcome} />
      {settings.length > 0 && <p class="quiet">{texts.lastSettings({ settings })}</p>}
      {causes.length > 0 && <p>{causes.join(' ')}</p>}
      {outcome.isMet ? (
        <p>{explanation}</p>
      ) : (
        <details>
          <summary>{texts.showSolution}</summary>
          <p>{explanation}</p>
        </details>
      )}
    </section>
  )
}
