import { paxos } from '#shared/missions/paxos/index.ts'
import { createProposeRule } from '#shared/missions/paxos/protocol.ts'
import type { PaxosTypes } from '#shared/missions/paxos/state.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission, Rule } from '#shared/sim/model/mission.ts'
import { playWithStudents } from '../../review/debrief/students.ts'

/** Returns a rule that behaves like `wrong` at node A, and like `correct` at the other nodes. */
const wrongAtA = (correct: Rule<PaxosTypes>, wrong: Pick<Rule<PaxosTypes>, 'when' | 'act'>): Rule<PaxosTypes> => ({
  ...correct,
  when: (self, event) => (self.id === 'A' ? wrong : correct).when(self, event),
  act: (self, event, rng) => (self.id === 'A' ? wrong : correct).act(self, event, rng),
})

/** The mission in which A always proposes south, and accepts every proposal. */
export const withFaultyA = {
  ...paxos,
  protocol: {
    ...paxos.protocol,
    rules: {
      ...paxos.protocol.rules,
      propose: wrongAtA(
        paxos.protocol.rules['propose']!,
        createProposeRule(() => 'south'),
      ),
      accept: wrongAtA(
        paxos.protocol.rules['accept']!,
        paxos.protocol.misconceptions['last-letter-wins']!.replaces['accept']!,
      ),
      reject: wrongAtA(paxos.protocol.rules['reject']!, { ...paxos.protocol.rules['reject']!, when: () => false }),
    },
  },
} as unknown as Mission

/** Plays two minutes from a start position, with a simulated student at A who reacts in 2 to 12 s. */
export function playFrom(mission: Mission, position: string, seed: number) {
  const facts: Fact[] = []
  const watch = mission.setup.positions![position]!.closing.watch()
  const onFact = (fact: Fact): void => void facts.push(fact)
  const { recording } = playWithStudents(mission, {
    seed,
    seats: [0],
    position,
    durationMs: 120_000,
    reactionS: [2, 12],
    onFact,
  })
  for (const fact of facts) watch.onFact(fact)
  return { recording, facts, outcome: watch.outcome() }
}
