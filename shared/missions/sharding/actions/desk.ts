import { integerField, requestField } from '../../../sim/model/fields.ts'
import type { Effects } from '../../../sim/model/mission.ts'
import type { PendingRequest } from '../../../sim/model/types.ts'
import { fail } from '../../../sim/model/assert.ts'
import { lineOf, noteClient } from '../load.ts'
import { CROWDED_FROM_USUAL, nextHop, rangeOf, servedFrom, timeOf } from '../state.ts'
import type { Node, Operation, Shard, Sharding } from '../types.ts'
import type { ShardingWords } from '../words/en.ts'
import { requestOf } from '../../usual/in-hand.ts'
import { isHandFree } from './in-hand.ts'
import type { On } from '../../usual/in-hand.ts'
import type { Specs } from './in-hand.ts'

const CROWDED_FROM_MAX = 8

/** Answers a customer from a shard. That takes the desk's time. */
export function answer(
  self: Node,
  client: PendingRequest<Operation>,
  { range, epoch, values }: Shard,
  out: Pick<Effects<Sharding>, 'sync' | 'reply'>,
): void {
  const { operation } = client
  const { key } = operation
  const { memory, clockMs } = self
  if (operation.kind === 'write') values[key] = operation.value
  // A read waits for the disk too: a crash may have left what it reads written but not synced.
  out.sync()
  out.reply(
    client,
    operation.kind === 'write'
      ? { kind: 'stored', key, epoch }
      : { kind: 'value', key, epoch, value: values[key] ?? 0 },
  )
  noteClient(self, range, null)
  const waiting = lineOf(self).length
  memory.deskFreeAtMs = clockMs + timeOf(self, 'deskMs')
  if (waiting === 0) memory.crowdedAtMs = null
  else memory.busyAtMs = clockMs
  if (waiting >= self.disk.crowdedFrom) memory.crowdedAtMs = memory.promptedAtMs = clockMs
}

/** The verbs for customers. */
export function deskActions(say: ShardingWords['keys']): Specs<'serve' | 'redirect' | 'serve-on' | 'set-line'> {
  const asked = (on: On<Sharding>): number | null => (on !== null && 'operation' in on ? rangeOf(on.operation) : null)
  const hopOf = (self: Node, on: On<Sharding>): string | null => {
    const range = asked(on)
    return range === null ? null : nextHop(self, range)
  }
  const shardFor = (self: Node, n: number): Shard | undefined => servedFrom(self, rangeOf(requestOf(self, n).operation))
  return {
    serve: {
      shortcut: 7,
      fields: { request: requestField() },
      label: () => say.serve,
      consequence: self => say.takes(timeOf(self, 'deskMs')),
      isOffered: (self, on) => isHandFree(self) && lineOf(self).some(one => one.n === on?.n),
      refusal(self, action) {
        if (shardFor(self, action.request) === undefined) return { code: 'not-here' }
        return self.clockMs < self.memory.deskFreeAtMs ? { code: 'desk-busy' } : null
      },
      perform: (self, action, out) =>
        answer(
          self,
          requestOf(self, action.request),
          shardFor(self, action.request) ?? fail('no such range here'),
          out,
        ),
    },
    redirect: {
      shortcut: 7,
      fields: { request: requestField() },
      label: () => say.redirect,
      consequence: (self, on) => say.to(hopOf(self, on) ?? ''),
      isOffered: (self, on) => isHandFree(self) && hopOf(self, on) !== null,
      refusal: (self, action) =>
        hopOf(self, requestOf(self, action.request)) === null ? { code: 'no-other-owner' } : null,
      perform(self, action, out) {
        const client = requestOf(self, action.request)
        const to = hopOf(self, client) ?? fail('no other owner')
        noteClient(self, rangeOf(client.operation), to)
        out.redirect(client, to)
      },
    },
    'serve-on': {
      shortcut: 2,
      fields: {},
      label: self => say.serveOn(self.disk.leaving?.shard.range ?? 0),
      consequence: () => say.fromOldCopy,
      isOffered: self =>
        isHandFree(self) &&
        self.disk.leaving?.isServed === false &&
        self.requests.some(({ operation }) => rangeOf(operation) === self.disk.leaving?.shard.range),
      refusal: self => (self.disk.leaving === null ? { code: 'nothing-leaves' } : null),
      warning: ({ disk: { leaving } }) => (leaving === null ? null : say.twoOwners(leaving.to)),
      perform({ disk: { leaving }, memory, clockMs }) {
        if (leaving !== null) leaving.isServed = true
        memory.deskFreeAtMs = Math.max(memory.deskFreeAtMs, clockMs)
      },
    },
    'set-line': {
      fields: { crowdedFrom: integerField(say.setLine, '', 1, CROWDED_FROM_MAX, CROWDED_FROM_USUAL) },
      label: () => say.setLine,
      currentValues: ({ disk: { crowdedFrom } }) => ({ crowdedFrom }),
      isOffered: () => false,
      perform({ disk }, { crowdedFrom }, out) {
        disk.crowdedFrom = crowdedFrom
        out.sync()
      },
    },
  }
}
