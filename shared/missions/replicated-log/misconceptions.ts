import type { Misconception } from '../../sim/model/mission.ts'
import { onAppend, onAsk, rules, unlogged } from './rules.ts'
import { answerTo, copiedUpTo, isLeader, isVoteFree } from './state.ts'
import type { Action, Append, ReplicatedLog, Self } from './types.ts'
import { english } from './words/en.ts'

const isFit = (self: Self, append: Append): boolean => answerTo(self, append) !== 'refuse'

export const misconceptions: { readonly [id: string]: Misconception<ReplicatedLog> } = {
  'any-log': {
    statement: english.ideas['any-log'],
    replaces: { grant: onAsk('grant', rules.grant, isVoteFree) },
    violates: ['leader-completeness', 'state-machine-safety'],
    heldBy: 'all',
  },
  'cuts-always': {
    statement: english.ideas['cuts-always'],
    replaces: { 'take-plain': null, take: onAppend('cut', rules.take, isFit) },
    violates: ['no-lost-commit'],
    heldBy: 'all',
    hasCluesInOneNode: true,
  },
  'takes-all': {
    statement: english.ideas['takes-all'],
    replaces: {
      'refuse-again': null,
      refuse: onAppend('take', rules.refuse, (self, append) => !isFit(self, append)),
    },
    violates: ['log-matching'],
    heldBy: 'one',
  },
  'ack-before-disk': {
    statement: english.ideas['ack-before-disk'],
    replaces: {
      'take-plain': null,
      take: onAppend('take', rules.take, (self, append) => answerTo(self, append) === 'take', false),
    },
    violates: ['no-lost-commit'],
    heldBy: 'all',
    hasCluesInOneNode: true,
  },
  'commits-alone': {
    statement: english.ideas['commits-alone'],
    replaces: {
      commit: {
        ...rules.commit,
        on: ['request', 'timer commit'],
        when: self => isLeader(self) && self.memory.commit < self.disk.log.length,
        act: self => [{ kind: 'commit', index: self.disk.log.length }],
      },
    },
    violates: ['no-lost-commit'],
    heldBy: 'one',
  },
  'counts-old-terms': {
    statement: english.ideas['counts-old-terms'],
    replaces: { commit: { ...rules.commit, when: self => isLeader(self) && copiedUpTo(self) > self.memory.commit } },
    violates: ['no-lost-commit'],
    heldBy: 'all',
    position: 'figure-8',
  },
  'reads-alone': {
    statement: english.ideas['reads-alone'],
    replaces: {
      append: {
        ...rules.append,
        act: self =>
          unlogged(self).map(({ n, operation }): Action => ({
            kind: operation.kind === 'read' ? 'answer' : 'append',
            request: n,
          })),
      },
    },
    violates: ['linearizable'],
    heldBy: 'all',
  },
}
