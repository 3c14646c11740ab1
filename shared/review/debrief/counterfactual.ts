// Forks a round at its start into an alternative design of its mission (`Mission.counterfactual`). The seed and faults
// are unchanged, so the clients send the same requests. Bots play the fork, because the students' actions do not apply
// to the other design.

import { isServed } from '../../analysis/served.ts'
import { recordingEndMs } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { ReplyCounts } from '../../sim/model/view/screen.ts'
import type { Input } from '../../sim/model/inputs.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { FactNo, RequestId, Settings } from '../../sim/model/types.ts'
import { replayWithObservers } from './observed-replay.ts'

const isEnvironmentInput = ({ kind }: Input): boolean => kind !== 'act' && kind !== 'seat' && kind !== 'level'

/** Returns a recording of the same length and with the same faults, which only correct bots play. */
function withBotsOnly({ header, entries }: Recording): Recording {
  const settings: Settings = { ...header.settings, playedBy: header.nodes.map(() => 'bot'), beliefs: {} }
  const environment = entries.filter(entry => entry.t === 'input' && isEnvironmentInput(entry.input))
  const end = { t: 'watermark', toMs: recordingEndMs({ entries }) } as const
  return { header: { ...header, settings }, entries: [...environment, end] }
}

function* countServed(mission: Mission, recording: Recording): Generator<void, ReplyCounts, void> {
  const served = new Map<FactNo, RequestId>()
  const wrong = new Set<RequestId>()
  const onFact = (fact: Fact): void => {
    if (fact.kind === 'replied' && isServed(mission, fact)) served.set(fact.n, fact.request)
    if (fact.kind === 'complained' && fact.wasServed) wrong.add(fact.request)
    if (fact.kind !== 'violated' || fact.severity !== 'severe') return
    // Of the replies that a violation cites, the latest is the wrong one.
    const cited = [...fact.before, ...fact.because].filter(n => served.has(n))
    const request = served.get(Math.max(...cited))
    if (request !== undefined) wrong.add(request)
  }
  yield* replayWithObservers(mission, recording, [{ onFact }])
  return { right: served.size - wrong.size, wrong: wrong.size }
}

const sum = (a: ReplyCounts, b: ReplyCounts): ReplyCounts => ({ right: a.right + b.right, wrong: a.wrong + b.wrong })

/**
 * Totals the right and wrong answers in the given rounds and in their forks into the `alternative` design. Yields
 * often.
 */
export function* compareDesignsInSteps(
  mission: Mission,
  alternative: Mission,
  recordings: readonly Recording[],
): Generator<void, { round: ReplyCounts; fork: ReplyCounts }, void> {
  let round: ReplyCounts = { right: 0, wrong: 0 }
  let fork = round
  for (const recording of recordings) {
    round = sum(round, yield* countServed(mission, recording))
    fork = sum(fork, yield* countServed(alternative, withBotsOnly(recording)))
  }
  return { round, fork }
}
