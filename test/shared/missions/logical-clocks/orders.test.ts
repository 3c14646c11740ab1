import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { dependsOn } from '#shared/missions/logical-clocks/protocol.ts'
import type { Entry, Self } from '#shared/missions/logical-clocks/state.ts'
import { tierOf } from '../../../missions.ts'
import { runDecisionCards } from '../card-students.ts'

test.each([true, false])(
  'in a stage, an order is created once, before its other operations (alone: %s)',
  tierOf('logical-clocks'),
  isSolo => {
    let log: readonly Entry[] = []
    runDecisionCards(missions['logical-clocks']!, {
      seed: 1,
      stage: 'guided',
      isSolo,
      untilMs: 120_000,
      onLook: ({ sim }) => void (log = (sim.self(0) as Self).disk.log),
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
