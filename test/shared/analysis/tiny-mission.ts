// A mission that is small enough to make each rule of scoring visible. A node should accept a request once it is ready.
// Accepting earlier is unsafe, waiting longer is a delay, and refusing is always wasteful.
import { integerField } from '#shared/sim/model/fields.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import { DELAY, NEEDLESS, unsafe, wasteful } from '#shared/sim/model/mistake.ts'
import type { InboxMessage, MissionTypes, PendingRequest, Self } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { partial } from '../../helpers/partial.ts'
import type { DeepPartial } from '../../helpers/partial.ts'

interface TinyTypes extends MissionTypes {
  memory: { isReady: boolean; revision: number; timerMs: number | null }
  action: MissionTypes['action'] & { value?: number }
}

/** The state of a node of the tiny mission. */
export type TinySelf = Self<TinyTypes>

/** Returns the state of node A, which is ready unless `memory` says otherwise. */
export const selfOf = (fields: Partial<TinySelf> = {}, memory: Partial<TinySelf['memory']> = {}): TinySelf => ({
  id: 'A',
  peers: ['B', 'C'],
  clockMs: 0,
  disk: {},
  inbox: [],
  requests: [],
  timings: {},
  memory: { isReady: true, revision: 0, timerMs: null, ...memory },
  ...fields,
})

/** Returns a pending request. */
export const requestOf = (n: number, deadlineAtMs = 60_000): PendingRequest => ({
  n,
  operation: { kind: 'get' },
  atMs: 0,
  deadlineAtMs,
})

/** Returns an unhandled ping. Pings from the same node are duplicates. */
export const pingOf = (n: number, from = 'B'): InboxMessage => ({
  n,
  from,
  body: { kind: 'ping' },
  atMs: 0,
  handled: false,
})

type Spec = DeepPartial<ActionSpec<TinyTypes, TinyTypes['action']>>

const actionOf = (label: string, spec: Spec = {}): Spec => ({
  fields: {},
  label: () => label,
  isOffered: () => true,
  perform() {},
  ...spec,
})

/** Counts the `timer` facts, and has no value before the first. */
const timeouts: Metric = {
  title: '',
  unit: 'count',
  objective: { atMost: 2 },
  init: () => ({ count: 0 }),
  fold: (state: { count: number }, fact) => void (state.count += fact.kind === 'timer' ? 1 : 0),
  value: (state: { count: number }) => state.count || null,
  totals: { at: (state: { count: number }) => ({ ...state }), value: increase => increase['count'] ?? null },
}

/** Returns a new copy of the mission, which a test may change. */
export const createTinyMission = (): Mission =>
  partial<Mission<TinyTypes>>({
    id: 'tiny',
    setup: { timings: () => ({}) },
    stages: {},
    workload: { deadlineMs: 60_000, outcome: ({ kind }) => (kind === 'ok' ? 'served' : 'refused') },
    scoring: {
      invariants: {},
      metrics: { timeouts },
      couldCause: () => true,
      involvedFacts: (_incident, defaults) => defaults,
    },
    view: {
      describeMessage: () => 'A ping.',
      describeMistake: (_node, { code }) => (code === 'early' ? { warning: 'Not ready.' } : {}),
    },
    protocol: {
      initialState: () => ({ disk: {}, memory: selfOf().memory }),
      onDelivery() {},
      messages: { ping: { family: 'beat', subject: () => '' } },
      timers: ({ memory }) => ({ retry: memory.timerMs }),
      levels: { L0: [], L1: ['pong'], L2: ['pong', 'retry'], L3: ['pong', 'retry', 'accept'] },
      misconceptions: {
        hasty: { replaces: { accept: { on: ['request'], sentence: 'Accept at once.' }, retry: null } },
      },
      actions: {
        accept: actionOf('Accept', { fields: { request: {} } }),
        refuse: actionOf('Refuse', { fields: { request: {} }, refuses: true }),
        pong: actionOf('Pong', { perform: (_self, _action, out) => out.send('B', { kind: 'pong' }) }),
        retry: actionOf('Retry', {
          perform(self, _action, out) {
            self.memory.timerMs = null
            out.send('C', { kind: 'ping' })
          },
        }),
        poke: actionOf('Poke'),
        tune: actionOf('Tune', { fields: { value: integerField('', '', 0, 9, 5) }, currentValues: () => ({}) }),
      },
      rules: {
        accept: {
          on: ['request'],
          category: 'decision',
          sentence: 'Accept when ready.',
          when: ({ memory }) => memory.isReady,
          act: (_self, event) => (event.on === 'request' ? [{ kind: 'accept', request: event.request.n }] : []),
        },
        pong: {
          on: ['message ping'],
          category: 'routine',
          sentence: 'Answer.',
          when: (_self, event) => event.on === 'message' && !event.message.handled,
          act: (_self, event) => (event.on === 'message' ? [{ kind: 'pong', message: event.message.n }] : []),
        },
        retry: {
          on: ['timer retry'],
          category: 'handler',
          sentence: 'Retry.',
          when: () => true,
          act: () => [{ kind: 'retry' }],
        },
      },
      judge({ memory }, event, action) {
        if (action === 'nothing') return event.on === 'request' && memory.isReady ? DELAY : null
        if (action.kind === 'accept') return memory.isReady ? null : unsafe('early', {})
        if (action.kind === 'tune') return action.value === 0 ? wasteful('zero', {}) : null
        return action.kind === 'refuse' ? NEEDLESS : null
      },
    },
    play: {
      situations: ({ requests, memory }) =>
        requests.map((request): Situation<TinyTypes> => ({
          key: `request ${request.n}`,
          revision: String(memory.revision),
          event: { on: 'request', request },
          sinceMs: request.atMs,
          deadlineMs: request.deadlineAtMs,
          facts: 'A request.',
          rule: '',
          options: [
            { id: 'accept', label: 'Accept it', choice: { kind: 'accept', request: request.n } },
            { id: 'refuse', label: 'Refuse it', choice: { kind: 'refuse', request: request.n } },
            { id: 'wait', label: 'Wait', choice: 'wait' },
          ],
        })),
    },
  }) as unknown as Mission
