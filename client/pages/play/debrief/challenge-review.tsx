import type { Mission } from '#shared/sim/model/mission.ts'
import type { ChallengeOutcome } from '#shared/sim/model/results.ts'
import { texts } from '#text/stages'
import { ChallengeGoal } from '../../../components/mission-stage/challenge-goal.tsx'

/** Shows how a challenge ended. The explanation gives the solution away, so it is folded if the goal was missed. */
export function ChallengeReview({ mission, outcome }: { mission: Mission; outcome: ChallengeOutcome }) {
  const { title, explanation } = mission.stages.challenge
  return (
    <section class="debrief-challenge">
      <h2 class="debrief-headline">
        {outcome.isMet ? texts.met : texts.missed} <small>{title}</small>
      </h2>
      <ChallengeGoal mission={mission} outcome={outcome} />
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
