import { computeResultInSteps } from '#shared/analysis/stars.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { buildStoryInSteps } from '#shared/story/story.ts'

/** Returns the last sentence of each kind in the story of an invariant's first violation, or in the default story. */
export function sentencesOf(mission: Mission, recording: Recording, invariant?: string) {
  const results = runToCompletion(computeResultInSteps(recording, mission))
  const cause = results.occurrences().find(({ effect }) => effect.invariant === invariant)
  const { steps } = runToCompletion(buildStoryInSteps(mission, recording, { results, cause }))!
  return Object.fromEntries(steps.map(({ kind, sentence }) => [kind, sentence.replaceAll(/\s/g, ' ')]))
}
