import { peerField, requestField } from '../../../sim/model/fields.ts'
import { isRequest, requestOf } from '../../usual/in-hand.ts'
import { indexOf } from '../log.ts'
import { answerFor, isLeader } from '../state.ts'
import type { Command, Operation, Reply, Self } from '../types.ts'
import type { LogWords } from '../words/en.ts'
import type { Specs } from './specs.ts'

/** Answers that a node remembers: no fewer than its screen lists. */
const TOLD_KEPT = 6

const toApply = ({ disk, memory }: Self): Command[] =>
  disk.log.slice(memory.applied, memory.commit).map(({ command }) => command)

const replyTo = ({ memory }: Self, operation: Operation, index: number | null): Reply => ({
  kind: 'done',
  operation,
  value: memory.values[operation.key] ?? null,
  index,
})

/** The state machine, and what customers are told. */
export const serviceActionsIn = (say: LogWords['keys']): Specs<'apply' | 'answer' | 'redirect'> => ({
  apply: {
    shortcut: 3,
    fields: {},
    label: () => say.apply,
    consequence: self => say.upTo(self.memory.commit),
    isOffered: ({ memory }) => memory.applied < memory.commit,
    extraFactFields: self => ({ after: self.memory.applied, commands: toApply(self) }),
    perform(self) {
      const { memory } = self
      for (const command of toApply(self)) {
        memory.applied++
        if (command === null) continue
        if (command.kind === 'write') memory.values[command.key] = command.value
        memory.answers[command.customer] = replyTo(self, command, memory.applied)
      }
    },
  },
  answer: {
    shortcut: 8,
    fields: { request: requestField() },
    label: () => say.answer,
    consequence: (self, on) => (isRequest(on) && answerFor(self, on) !== null ? say.isApplied : say.fromOwnCopy),
    // A leader that has not yet appended a request is tempted to do without the log.
    isOffered: (self, on) =>
      isRequest(on) &&
      (answerFor(self, on) !== null || (isLeader(self) && indexOf(self.disk.log, on.operation) === null)),
    warning: (self, action) => (answerFor(self, requestOf(self, action.request)) === null ? say.notApplied : null),
    perform(self, action, out) {
      const waiting = requestOf(self, action.request)
      const reply = answerFor(self, waiting) ?? replyTo(self, waiting.operation, null)
      self.memory.told = [...self.memory.told, { reply, isGone: false }].slice(-TOLD_KEPT)
      out.reply(waiting, reply)
    },
  },
  redirect: {
    shortcut: 7,
    fields: { request: requestField(), to: peerField() },
    label: () => say.redirect,
    isOffered: (self, on) =>
      !isLeader(self) && self.memory.leader !== null && isRequest(on) && indexOf(self.disk.log, on.operation) === null,
    perform: (self, action, out) => out.redirect(requestOf(self, action.request), action.to),
  },
})
