import type { MissionTypes, Seed } from '#shared/sim/model/types.ts'
import type { RandomClients } from '#shared/sim/model/workload.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { requestField, peerField } from '#shared/sim/model/fields.ts'
import { createHeader } from '#shared/recording/header.ts'
import type { RoundToExport } from '#shared/export/format.ts'
import type { Rule, Mission } from '#shared/sim/model/mission.ts'
import { probe, withOverrides } from '../sim/probe.ts'
import type { MissionOverrides } from '../sim/probe.ts'
import { playFuzzed } from '../sim/fuzz.ts'

type Key = 'x' | 'y'
/** An operation of a client of the shop. */
export type ShopOperation =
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
  disk: { value: number; registers: { [key: string]: number } }
  memory: { notes: string[]; ringAtMs: number | null; started: number }
  message: { kind: 'note'; text: string }
  action:
    | { kind: 'serve'; request: number }
    | { kind: 'close'; request: number }
    | { kind: 'mumble'; request: number }
    | { kind: 'pass'; request: number; to: string }
  operation: ShopOperation
  reply: Reply
  refusal: never
}

function serve(registers: { [key: string]: number }, operation: ShopOperation): Reply {
  const current = registers[operation.key] ?? null
  if (operation.kind === 'look') return { kind: 'seen', value: current }
  if (operation.kind === 'put') {
    registers[operation.key] = operation.value
    return { kind: 'done' }
  }
  if (current !== operation.from) return { kind: 'swapped', done: false }
  registers[operation.key] = operation.to
  return { kind: 'swapped', done: true }
}

const rules: { [id: string]: Rule<Shop> } = {
  serve: {
    on: ['request'],
    category: 'decision',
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

const findRequest = (
  self: { requests: { n: number; operation: ShopOperation; atMs: number; deadlineAtMs: number }[] },
  n: number,
): (typeof self.requests)[number] | undefined => self.requests.find(pending => pending.n === n)

const defaultOperation: RandomClients<Shop>['operation'] = (client, n, rng) => {
  const key = rng.between('key', String(n), 0, 1) === 0 ? 'x' : 'y'
  const draw = rng.between('what', String(n), 1, 10)
  const value = client * 1_000 + n
  if (draw <= 5) return { kind: 'look', key }
  return draw <= 8
    ? { kind: 'put', key, value }
    : { kind: 'swap', key, from: rng.between('from', String(n), 0, n), to: value }
}

const overrides: MissionOverrides<Shop> = {
  protocol: {
    initialState: () => ({ disk: { value: 0, registers: {} }, memory: { notes: [], ringAtMs: null, started: 0 } }),
    refusals: {},
    timers: () => ({}),
    onDelivery: () => {},
    actions: {
      serve: {
        fields: { request: requestField() },
        label: () => 'Serve',
        isOffered: () => true,
        perform(self, action, out) {
          const pending = findRequest(self, action.request)
          if (pending !== undefined) out.reply(pending, serve(self.disk.registers, pending.operation))
        },
      },
      close: {
        fields: { request: requestField() },
        label: () => 'Refuse',
        isOffered: () => true,
        perform(self, action, out) {
          const pending = findRequest(self, action.request)
          if (pending !== undefined) out.reply(pending, { kind: 'closed' })
        },
      },
      mumble: {
        fields: { request: requestField() },
        label: () => 'Mumble',
        isOffered: () => true,
        perform(self, action, out) {
          const pending = findRequest(self, action.request)
          if (pending !== undefined) {
            serve(self.disk.registers, pending.operation)
            out.reply(pending, { kind: 'unsure' })
          }
        },
      },
      pass: {
        fields: { request: requestField(), to: peerField() },
        label: () => 'Pass',
        isOffered: () => true,
        perform(self, action, out) {
          const pending = findRequest(self, action.request)
          if (pending !== undefined) out.redirect(pending, action.to)
        },
      },
    },
    rules,
    levels: { L0: [], L1: ['serve'], L2: ['serve'], L3: ['serve'] },
    misconceptions: {},
  },
  workload: {
    clientCount: () => 3,
    thinkTimeMs: () => [200, 900],
    deadlineMs: 3_000,
    redirectMs: 50,
    operation: defaultOperation,
    history: {
      model: 'cas-register',
      init: null,
      call: operation =>
        operation.kind === 'look'
          ? { f: 'read', key: operation.key, arg: null }
          : operation.kind === 'put'
            ? { f: 'write', key: operation.key, arg: operation.value }
            : { f: 'cas', key: operation.key, arg: [operation.from, operation.to] },
      response(_operation, reply) {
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
  },
}

export const shop = {
  ...withOverrides(probe as unknown as Mission<Shop>, overrides),
  id: 'shop',
  title: 'Shop',
} as unknown as Mission

/** Returns a variant of the shop with other operations, another model, or another initial value of each register. */
export function shopWith(change: {
  operation?: (client: number, n: number) => ShopOperation
  init?: number
  model?: string
}): Mission {
  const {
    workload: { history },
  } = shop
  if (history === undefined) throw new Error('the shop has lost its history')
  const operation = (change.operation ?? defaultOperation) as unknown as RandomClients<MissionTypes>['operation']
  const registers = change.init === undefined ? {} : { x: change.init, y: change.init }
  const initialState = (): { disk: Shop['disk']; memory: Shop['memory'] } => ({
    disk: { value: 0, registers: { ...registers } },
    memory: { notes: [], ringAtMs: null, started: 0 },
  })
  return withOverrides(shop, {
    protocol: { initialState },
    workload: {
      operation,
      history: { ...history, init: change.init ?? history.init, model: change.model ?? history.model },
    },
  })
}

/** Wraps facts as the round that an export format takes. */
export function roundOf(
  mission: Mission,
  seed: Seed,
  settings: RoundToExport['header']['settings'],
  facts: readonly Fact[],
): RoundToExport {
  return {
    header: createHeader(mission, seed, settings, 'Heron', 1),
    mission,
    facts,
    endMs: facts.at(-1)?.atMs ?? 0,
    damage: null,
  }
}

/** Plays a round with random faults, actions and client requests. */
export function randomRound(mission: Mission, seed: Seed, durationMs = 30_000, nodes = 4): RoundToExport {
  const { settings, facts } = playFuzzed(mission, seed, {
    nodes,
    durationMs,
    gapMsMax: 1_500,
    actions: 'legal',
    faults: true,
    level: 'L3',
  })
  return roundOf(mission, seed, settings, facts)
}

/** Returns the whole output of an export as one string. Throws if the export failed. */
export function exportText(result: { ok: true; chunks: Iterable<string> } | { ok: false; error: string }): string {
  if (!result.ok) throw new Error(result.error)
  return [...result.chunks].join('')
}
