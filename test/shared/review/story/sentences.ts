import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { IncidentOutline } from '#shared/sim/model/incident.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'

/** Returns the kind and sentence of each step in the story of an invariant's first violation, or the default story. */
function stepsOf(mission: Mission, recording: Recording, invariant?: string) {
  const results = runToCompletion(computeResultInSteps(recording, mission))
  const first = results.occurrences().find(({ effect }) => effect.invariant === invariant)
  const incident = first && results.incidents.find(results.incidents.idOfViolation(first.effect.n))
  const { steps } = runToCompletion(buildStoryInSteps(mission, recording, { results, incident }))!
  return steps.map(({ kind, sentence }) => [kind, sentence.replaceAll(/\s/g, ' ')] as const)
}

/** Returns the last sentence of each kind in that story. */
export const sentencesOf = (mission: Mission, recording: Recording, invariant?: string) =>
  Object.fromEntries(stepsOf(mission, recording, invariant))

/** Returns the best incident of a played round that passes a filter, its story, and the last sentence of each kind. */
export function storyWhere(
  mission: Mission,
  { recording, watcher: results }: { recording: Recording; watcher: ResultWatcher },
  filter: (outline: IncidentOutline) => boolean,
) {
  const incident = results.incidents.best(filter) ?? fail('no incident passes the filter')
  const { steps } = runToCompletion(buildStoryInSteps(mission, recording, { results, incident }))!
  const sentences = Object.fromEntries(steps.map(({ kind, sentence }) => [kind, sentence.replaceAll(/\s/g, ' ')]))
  return { incident, steps, sentences }
}
