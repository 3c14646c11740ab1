import type { ActionButtons } from '../../kit/view.ts'
import type { Timestamp } from '../clock.ts'
import type { TrueTimeText } from '../en.ts'
import {
  earlierAnswerTo,
  findNewWrite,
  findTask,
  findUncommittedWrite,
  forwardedReads,
  isSafeSource,
  mayCommit,
  pollIntervalOf,
  readableVersion,
} from '../queries.ts'
import { isMaster } from '../state.ts'
import type { Self, TrueTimeTypes } from '../state.ts'

export function createButtons(t: TrueTimeText['buttons']): ActionButtons<TrueTimeTypes> {
  function answerWarning(self: Self, timestamp: Timestamp, value: number): string | null {
    const version = readableVersion(self, timestamp)
    if (version === undefined) return t.warnUncommitted(timestamp)
    return version.value === value ? null : t.warnWrongVersion(timestamp)
  }

  return {
    poll: { label: t.poll, isOffered: self => !isMaster(self) },
    'send-time': { label: t.sendTime },
    synchronize: { label: t.synchronize },
    'read-clock': {
      label: t.readClock,
      isOffered: ({ memory }, { n }) => memory.bounds !== null && !(n in memory.started),
    },
    assign: {
      label: t.assign,
      fields: { source: { label: t.sourceField, names: t.sources } },
      isOffered: (self, { n }) => findNewWrite(self, n) !== undefined,
      warning(self, { request, source }) {
        const write = findNewWrite(self, request.n)
        return write === undefined || isSafeSource(self, write, source) ? null : t.warnTooLow
      },
    },
    commit: {
      label: t.commit,
      isOffered: (self, { n }) => findUncommittedWrite(self, n) !== undefined,
      warning(self, { request }) {
        const write = findUncommittedWrite(self, request.n)
        return write === undefined || mayCommit(self, write) ? null : t.warnNotPast(write.timestamp)
      },
    },
    'answer-client': {
      label: t.answerClient,
      fields: { value: { label: t.valueField } },
      isOffered: (self, { n }) => findTask(self, { request: n })?.step === 'answer',
      warning(self, { request, value }) {
        const task = findTask(self, { request: request.n })
        return task?.step === 'answer' ? answerWarning(self, task.timestamp, value) : null
      },
    },
    'answer-peer': {
      label: t.answerPeer,
      fields: { value: { label: t.valueField } },
      isOffered: (self, message) => !message.handled && earlierAnswerTo(self, message) === undefined,
      warning: (self, { message, value }) => answerWarning(self, message.body.timestamp, value),
    },
    'repeat-answer': {
      label: t.repeatAnswer,
      isOffered: (self, message) => !message.handled && earlierAnswerTo(self, message) !== undefined,
    },
    'relay-answer': { label: t.relayAnswer },
    retransmit: { label: t.retransmit, isOffered: self => forwardedReads(self).length > 0 },
    'set-poll-interval': {
      label: t.setPollInterval,
      isNeverOffered: true,
      fields: { intervalMs: { label: t.pollIntervalField } },
      currentValues: self => ({ intervalMs: pollIntervalOf(self) }),
      tradeoff: t.pollIntervalTradeoff,
    },
  }
}
