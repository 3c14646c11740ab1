import type { Misconception } from '../../sim/model/scenario.ts'
import { onAppend, onAsk, rules, unlogged } from './rules.ts'
import { answerTo, copiedUpTo, isLeader, isVoteFree } from './state.ts'
import type { Action, Append, ReplicatedLog, Self } from './types.ts'
import { english } from './words/en.ts'

const isFit = (self: Self, append: Append): boolean => answerTo(self, append) !== 'refuse'

export const misconceptions: { readonly [id: string]: Misconception<ReplicatedLog> } = {
  'any-log': {
    idea: english.ideas['any-log'],
    replaces: { grant: onAsk('grant', rules.grant, isVoteFree) },
    breaks: ['leader-completeness', 'state-machine-safety'],
    heldBy: 'all',
  },
  'cuts-always': {
    idea: english.ideas['cuts-always'],
    replaces: { 'take-plain': null, take: onAppend('cut', rules.take, isFit) },
    breaks: ['no-lost-commit'],
    heldBy: 'all',
    showsInOne: true,
  },
  'takes-all': {
    idea: english.ideas['takes-all'],
    replaces: {
      'refuse-again': null,
      refuse: onAppend('take', rules.refuse, (self, append) => !isFit(self, append)),
    },
    breaks: ['log-matching'],
    heldBy: 'one',
  },
  'ack-before-disk': {
    idea: english.ideas['ack-before-disk'],
    replaces: {
      'take-plain': null,
      take: onAppend('take', rules.take, (self, append) => answerTo(self, append) === 'take', false),
    },
    breaks: ['no-lost-commit'],
    heldBy: 'all',
    showsInOne: true,
  },
  'commits-alone': {
    idea: english.ideas['commits-alone'],
    replaces: {
      commit: {
        ...rules.commit,
        on: ['request', 'alarm commit'],
        when: self => isLeader(self) && self.memory.commit < self.disk.log.length,
        act: self => [{ kind: 'commit', index: self.disk.log.length }],
      },
    },
    breaks: ['no-lost-commit'],
    heldBy: 'one',
  },
  'counts-old-terms': {
    idea: english.ideas['counts-old-terms'],
    replaces: { commit: { ...rules.commit, when: self => isLeader(self) && copiedUpTo(self) > self.memory.commit } },
    breaks: ['no-lost-commit'],
    heldBy: 'all',
    position: 'figure-8',
  },
  'reads-alone': {
    idea: english.ideas['reads-alone'],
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
    breaks: ['linearizable'],
    heldBy: 'all',
  },
}
