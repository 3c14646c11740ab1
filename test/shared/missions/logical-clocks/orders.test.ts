import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { dependsOn, pairToCompare, relationByVectors } from '#shared/missions/logical-clocks/protocol.ts'
import { areConflicting } from '#shared/missions/logical-clocks/state.ts'
import type { Entry, Self } from '#shared/missions/logical-clocks/state.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { answerCorrectly, runDecisionCards } from '../card-students.ts'

test.each([
  ['a lone student', { isSolo: true }],
  ['bots', { seats: [] }],
  ['a class', {}],
] as const)(
  'in a stage, an order is created once, before its other operations (%s)',
  tierOf('logical-clocks'),
  (_name, players) => {
    let log: readonly Entry[] = []
    runDecisionCards(missions['logical-clocks']!, {
      seed: 1,
      stage: 'guided',
      ...players,
      untilMs: 120_000,
      onFact: (_fact, sim) => void (log = (sim.world.nodes[0]!.self as Self).disk.log),
    })
    const creationOf = ({ order }: Entry) => log.find(entry => entry.verb === 'create' && entry.order === order)
    expect(log.length).toBeGreaterThan(15)
    expect(
      log.filter(
        entry => entry !== creationOf(entry) && (entry.verb === 'create' || !dependsOn(entry, creationOf(entry))),
      ),
    ).toEqual([])
  },
)

test(
  'a lone student meets a payment before, after and concurrent with a cancellation',
  tierOf('logical-clocks'),
  () => {
    const firsts = new Set<string>()
    runDecisionCards(missions['logical-clocks']!, {
      seed: 1,
      stage: 'unguided',
      isSolo: true,
      paceMs: 3_000,
      strategy(turn) {
        const pair = turn.situation.event.on === 'request' && pairToCompare(turn.self as Self)
        if (pair && areConflicting(...pair))
          firsts.add(relationByVectors(pair) === 'concurrent' ? 'neither' : pair[0].verb)
        return answerCorrectly(turn)
      },
    })
    expect(firsts).toEqual(new Set(['pay', 'cancel', 'neither']))
  },
)
