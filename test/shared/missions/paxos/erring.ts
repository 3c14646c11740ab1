import { paxos } from '#shared/missions/paxos/index.ts'
import { proposing } from '#shared/missions/paxos/rules.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { playWithStudents } from '../../debrief/students.ts'
import type { PaxosRule } from '#shared/missions/paxos/rules.ts'

/** A rule that A follows wrongly. */
const atA = (good: PaxosRule, wrong: PaxosRule): PaxosRule => ({
  ...good,
  when: (self, event) => (self.id === 'A' ? wrong : good).when(self, event),
  act: (self, event, rng) => (self.id === 'A' ? wrong : good).act(self, event, rng),
})

/** The mission in which A always proposes south, and accepts whatever comes. */
export const erring = {
  ...paxos,
  rules: {
    ...paxos.rules,
    propose: atA(
      paxos.rules['propose']!,
      proposing(() => 'south'),
    ),
    accept: atA(paxos.rules['accept']!, paxos.misconceptions['last-letter-wins']!.replaces['accept']!),
    no: atA(paxos.rules['no']!, { ...paxos.rules['no']!, when: () => false }),
  },
} as unknown as Mission

/** Two minutes from a position, with a student at A who takes 2 to 12 s for a key. */
export function playedFrom(mission: Mission, position: string, seed: number) {
  const facts: Fact[] = []
  const watch = mission.positions![position]!.closing.watch()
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
  return { recording, facts, ending: watch.outcome() }
}
