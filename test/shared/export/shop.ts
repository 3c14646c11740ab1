import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { requestField, peerField } from '#shared/sim/model/fields.ts'
import { createHeader } from '#shared/recording/header.ts'
import type { ExportRound } from '#shared/export/format.ts'
import type { Rule, Mission, Workload } from '#shared/sim/model/scenario.ts'
import { probe } from '../sim/probe.ts'
import { playWild } from '../sim/wild.ts'

type Key = 'x' | 'y'
/** An operation of a client of the shop. */
export type Wish =
  | { kind: 'look'; key: Key }
  | { kind: 'put'; key: Key; value: number }
  | { kind: 'swap'; key: Key; from: number; to: number }
type Reply =
  | { kind: 'seen'; value: number | null }
  | { kind: 'done' }
  | { kind: 'swapped'; done: boolean }
  | { kind: 'closed' }
  | { kind: 'unsure' }

/**
 * A test mission whose clients read, write and compare-and-set two registers. Its nodes do not replicate them, and they
 * give replies of every status.
 */
export interface Shop {
  disk: { value: number; held: { [key: string]: number } }
  memory: { notes: string[]; ringAtMs: number | null; started: number }
  message: { kind: 'note'; text: string }
  action:
    | { kind: 'serve'; request: number }
    | { kind: 'close'; request: number }
    | { kind: 'mumble'; request: number }
    | { kind: 'pass'; request: number; to: string }
  operation: Wish
  reply: Reply
  refusal: never
}

function serve(held: { [key: string]: number }, wish: Wish): Reply {
  const now = held[wish.key] ?? null
  if (wish.kind === 'look') return { kind: 'seen', value: now }
  if (wish.kind === 'put') {
    held[wish.key] = wish.value
    return { kind: 'done' }
  }
  if (now !== wish.from) return { kind: 'swapped', done: false }
  held[wish.key] = wish.to
  return { kind: 'swapped', done: true }
}

const rules: { [id: string]: Rule<Shop> } = {
  serve: {
    on: ['request'],
    sort: 'judgement',
    sentence: '',
    when: self => self.requests.length > 0,
    act: (self, _event, rng) =>
      self.requests.map(({ n }) => {
        const draw = rng.between('how', String(n), 1, 10)
        if (draw <= 6) return { kind: 'serve', request: n }
        return draw === 7
          ? { kind: 'close', request: n }
          : draw === 8
            ? { kind: 'mumble', request: n }
            : { kind: 'pass', request: n, to: self.peers[n % self.peers.length] as string }
      }),
  },
}

const requested = (
  self: { requests: { n: number; operation: Wish; atMs: number; deadlineAtMs: number }[] },
  n: number,
): (typeof self.requests)[number] | undefined => self.requests.find(one => one.n === n)

const defaultOperation: Workload<Shop>['operation'] = (client, n, rng) => {
  const key = rng.between('key', String(n), 0, 1) === 0 ? 'x' : 'y'
  const draw = rng.between('what', String(n), 1, 10)
  const value = client * 1_000 + n
  if (draw <= 5) return { kind: 'look', key }
  return draw <= 8
    ? { kind: 'put', key, value }
    : { kind: 'swap', key, from: rng.between('from', String(n), 0, n), to: value }
}

const own: Pick<
  Mission<Shop>,
  'state' | 'actions' | 'refusals' | 'rules' | 'levels' | 'workload' | 'history' | 'misconceptions'
> = {
  state: () => ({ disk: { value: 0, held: {} }, memory: { notes: [], ringAtMs: null, started: 0 } }),
  refusals: {},
  actions: {
    serve: {
      fields: { request: requestField() },
      label: () => 'Serve',
      isOffered: () => true,
      perform(self, action, out) {
        const on = requested(self, action.request)
        if (on !== undefined) out.reply(on, serve(self.disk.held, on.operation))
      },
    },
    close: {
      fields: { request: requestField() },
      label: () => 'Refuse',
      isOffered: () => true,
      perform(self, action, out) {
        const on = requested(self, action.request)
        if (on !== undefined) out.reply(on, { kind: 'closed' })
      },
    },
    mumble: {
      fields: { request: requestField() },
      label: () => 'Mumble',
      isOffered: () => true,
      perform(self, action, out) {
        const on = requested(self, action.request)
        if (on !== undefined) {
          serve(self.disk.held, on.operation)
          out.reply(on, { kind: 'unsure' })
        }
      },
    },
    pass: {
      fields: { request: requestField(), to: peerField() },
      label: () => 'Pass',
      isOffered: () => true,
      perform(self, action, out) {
        const on = requested(self, action.request)
        if (on !== undefined) out.redirect(on, action.to)
      },
    },
  },
  rules,
  levels: { L0: [], L1: ['serve'], L2: ['serve'], L3: ['serve'] },
  misconceptions: {},
  workload: {
    clientCount: () => 3,
    thinkTimeMs: () => [200, 900],
    deadlineMs: 3_000,
    redirectMs: 50,
    stickyPercent: 50,
    operation: defaultOperation,
  },
  history: {
    model: 'cas-register',
    init: null,
    call: wish =>
      wish.kind === 'look'
        ? { f: 'read', key: wish.key, arg: null }
        : wish.kind === 'put'
          ? { f: 'write', key: wish.key, arg: wish.value }
          : { f: 'cas', key: wish.key, arg: [wish.from, wish.to] },
    response(_wish, reply) {
      switch (reply.kind) {
        case 'closed':
          return { status: 'fail', result: undefined }
        case 'unsure':
          return { status: 'info', result: undefined }
        case 'seen':
          return { status: 'ok', result: reply.value }
        case 'swapped':
          return { status: 'ok', result: reply.done }
        case 'done':
          return { status: 'ok', result: undefined }
      }
    },
  },
}

export const shop = {
  ...(probe as unknown as Mission),
  ...(own as unknown as Mission),
  id: 'shop',
  title: 'Shop',
  timers: () => ({}),
  arrive: () => {},
} as Mission

/** Returns a variant of the shop with other operations, another model, or another initial value of each register. */
export function shopWith(change: {
  operation?: (client: number, n: number) => Wish
  init?: number
  model?: string
}): Mission {
  const { history } = shop
  if (history === undefined) throw new Error('the shop has lost its history')
  const operation = (change.operation ?? defaultOperation) as unknown as Mission['workload']['operation']
  const held = change.init === undefined ? {} : { x: change.init, y: change.init }
  const state = (): { disk: Shop['disk']; memory: Shop['memory'] } => ({
    disk: { value: 0, held: { ...held } },
    memory: { notes: [], ringAtMs: null, started: 0 },
  })
  return {
    ...shop,
    state,
    workload: { ...shop.workload, operation },
    history: { ...history, init: change.init ?? history.init, model: change.model ?? history.model },
  }
}

/** Wraps facts as the round that an export format takes. */
export function roundOf(
  mission: Mission,
  seed: Seed,
  settings: ExportRound['header']['settings'],
  facts: readonly Fact[],
): ExportRound {
  return {
    header: createHeader(mission, seed, settings, 'Heron', 1),
    mission,
    facts,
    endMs: facts.at(-1)?.atMs ?? 0,
    damage: null,
  }
}

/** Plays a round with random faults, actions and client requests. */
export function wildRound(mission: Mission, seed: Seed, durationMs = 30_000, nodes = 4): ExportRound {
  const { settings, facts } = playWild(mission, seed, {
    nodes,
    durationMs,
    gapMsMax: 1_500,
    clicks: 'legal',
    faults: true,
    level: 'L3',
  })
  return roundOf(mission, seed, settings, facts)
}

/** Returns the whole output of an export as one string. Throws if the export failed. */
export function textOf(written: { ok: true; chunks: Iterable<string> } | { ok: false; error: string }): string {
  if (!written.ok) throw new Error(written.error)
  return [...written.chunks].join('')
}
