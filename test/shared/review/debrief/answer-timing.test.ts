import { describe, expect, test } from 'vitest'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { parseAction } from '#shared/seat/action.ts'
import { assert } from '#shared/sim/model/assert.ts'

const lease = missions['lease']!

/** A, the lock service, grants B's first ACQUIRE 1 ms after its `deliveries`-th copy has arrived. */
function debriefOfGrant(deliveries: number) {
  const settings = { ...createSettings(lease, 1, 4, 120_000, 'L1', ['student', 'bot', 'bot', 'bot']), turn: 0 }
  const sim = startSimulation({ mission: lease, faults }, 1, settings)
  const partition: Input = {
    kind: 'fault',
    atMs: 0,
    id: 'p',
    type: 'partition',
    params: { side: ['D'] },
    durationMs: null,
  }
  sim.submit(partition)
  while (sim.self(0).inbox.length < deliveries) sim.runUntil(sim.nextAtMs()!)
  const atMs = sim.world.nowMs + 1
  const grant = parseAction({ mission: lease, sim }, 0, { kind: 'grant', message: 1 })
  assert(grant.ok, 'the grant is a valid action')
  const recording = recordInputs(lease, 1, settings, [
    partition,
    { kind: 'act', atMs, seat: 0, action: grant.action },
    { kind: 'end', atMs: atMs + 1_000 },
  ])
  return runToCompletion(buildDebriefInSteps(lease, recording, 0))
}

describe('a right answer to a message', () => {
  test('counts if nothing else has happened in the cluster since the message arrived', () => {
    expect(debriefOfGrant(1).score?.moves).toEqual({ right: 1, wrong: 0, unsafe: 0, late: 0 })
  })

  test('is reviewed if a retransmission has just replaced the message on the card', () => {
    expect(debriefOfGrant(2).firstReview?.source).toMatchObject({ choice: 'grant', mistake: null })
  })
})
