// A protocol without text, boards or cards: a primary that confirms a write before its backup has it.
import { describe, expect, test } from 'vitest'
import { defineInvariant } from '#shared/missions/kit/checks.ts'
import { defineModel } from '#shared/missions/kit/define-model.ts'
import { field, ruleBuilder } from '#shared/missions/kit/protocol.ts'
import { createGame } from '#shared/puzzles/game.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import { defineSeries } from '#shared/puzzles/puzzle.ts'
import { runAttack } from '#shared/puzzles/run.ts'
import type { MissionModel } from '#shared/sim/model/mission-model.ts'

interface Types {
  disk: { value: number }
  memory: object
  message: { kind: 'replicate' }
  action: { kind: 'serve'; request: number }
  operation: { kind: 'write' | 'read' }
  reply: { kind: 'ok'; value: number }
  refusal: never
}

const model = defineModel<Types>({
  id: 'backup',
  version: 1,
  setup: { nodes: { min: 2, defaultCount: 2, max: 2 }, timings: () => ({}) },
  protocol: {
    initialState: () => ({ disk: { value: 0 }, memory: {} }),
    messages: { replicate: { family: 'order', subject: () => 'x' } },
    onDelivery: self => void (self.disk.value = 1),
    timers: () => ({}),
    actions: {
      serve: {
        fields: { request: field.request() },
        perform(self, { request }, out) {
          if (request.operation.kind === 'write') {
            self.disk.value = 1
            out.send('B', { kind: 'replicate' })
          }
          out.reply(request, { kind: 'ok', value: self.disk.value })
        },
      },
    },
    rules: {
      serve: ruleBuilder<Types>()({
        on: ['request'],
        category: 'decision',
        act: (_self, { request }) => [{ kind: 'serve', request: request.n }],
      }),
    },
    misconceptions: {},
  },
  workload: { clientCount: () => 0, deadlineMs: 1_000, script: () => null },
  faults: { randomLimits: {}, allowsClockFaults: false },
  scoring: {
    invariants: {
      fresh: defineInvariant<{ newest: number }, Types>({
        severity: 'severe',
        concept: 'replication',
        init: () => ({ newest: 0 }),
        folds: {
          replied(state, { n, reply }, checker) {
            if (reply.value < state.newest) checker.reportViolation('stale', [n], {})
            else state.newest = reply.value
          },
        },
        coverage: { init: () => ({ exercisedCount: 0 }), folds: {} },
      }),
    },
  },
})

const puzzle = defineSeries<Types>({
  missionId: model.id,
  setup: {
    nodes: 2,
    durationMs: 10_000,
    requests: [
      { atMs: 1_000, node: 'A', operation: { kind: 'write' } },
      { atMs: 6_000, node: 'B', operation: { kind: 'read' } },
    ],
    tools: { drop: 0 },
    conditions: [{ text: '', label: '0', client: 1, reply: { value: 0 } }],
    invariant: 'fresh',
    rules: [],
    legend: '',
    labels: {
      state: ({ disk }) => ({ label: `x=${disk.value}`, tone: 'idle' }),
      message: ({ kind }) => kind,
      request: ({ kind }) => kind,
      reply: ({ value }) => String(value),
    },
  },
  puzzles: [{ id: 'stale', attack: ['drop A>B replicate x #1'], text: { title: '', goal: '', hint: '', harm: '' } }],
  fix: null,
  ending: { fix: '', why: '', anomaly: '', definition: '', published: '' },
  source: { title: '', url: '' },
}).puzzles[0]!
const game = createGame(puzzle, model as unknown as MissionModel)

describe('a puzzle on a model that is no mission', () => {
  const attacks = [[], puzzle.attack]

  test('is won only by its attack', () =>
    expect(attacks.map(attack => runAttack(game, attack).isWon)).toEqual([false, true]))

  test('violates the invariant only under its attack', () =>
    expect(attacks.map(attack => runAttack(game, attack).facts.some(({ kind }) => kind === 'violated'))).toEqual([
      false,
      true,
    ]))

  test('has a sequence diagram', () => {
    const { lanes, messages } = drawAttack(game, puzzle.attack).diagram
    expect(lanes.map(({ states }) => states.at(-1)?.label)).toEqual(['x=1', 'x=0'])
    expect(messages).toMatchObject([{ label: 'replicate' }])
  })
})
