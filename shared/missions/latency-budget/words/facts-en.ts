import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactWords as Words } from '../../tell-facts.ts'
import type { Action, Message, Wanted } from '../types.ts'
import { theParts } from './parts-en.ts'

/** What happens in this mission, for who sees the whole cluster. `follows`: a node takes over a new setting. */
export type FactWords = Words<Action, Message> & { follows(node: string, by: string): string }

const wanted = ({ part, page }: Wanted): string => `${theParts([part])} of page ${page}`

export const facts: FactWords = {
  decided(node, action) {
    switch (action.kind) {
      case 'ask':
        return `${node} asks one peer for each part.`
      case 'ask-both':
        return `${node} asks both peers for each part.`
      case 'hedge':
        return `${node} asks the other peer for what is missing.`
      case 'whole':
        return `${node} says that the page is whole.`
      case 'degrade':
        return `${node} answers without what is missing.`
      case 'take':
        return `${node} takes a peer into its line.`
      case 'busy':
        return `${node} turns a peer away.`
      case 'fail-over':
        return `${node} was turned away, and asks the other peer.`
      case 'serve':
        return `${node} hands out a part.`
      case 'set-hedge':
        return `${node} sets for all: ask the other after ${formatSecondsWithUnit(action.hedgeMs)}.`
      case 'set-give-up':
        return `${node} sets for all: give up after ${formatSecondsWithUnit(action.giveUpMs)}.`
      case 'set-line':
        return `${node} sets for all: a line is full at ${action.places}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'get':
        return `${from} asks ${to} for ${wanted(message)}.`
      case 'part':
        return `${from} sends ${to} ${wanted(message)}.`
      case 'busy':
        return `${from} tells ${to} that it is too busy for ${wanted(message)}.`
    }
  },
  arrived(at, from, message) {
    switch (message.kind) {
      case 'get':
        return `${at} hears that ${from} wants ${wanted(message)}.`
      case 'part':
        return `${at} gets ${wanted(message)} from ${from}.`
      case 'busy':
        return `${at} hears that ${from} is too busy for ${wanted(message)}.`
    }
  },
  rang: (node, timer) =>
    timer === 'desk'
      ? `The desk of ${node} has a part ready.`
      : timer === 'hedge'
        ? `At ${node} a part is late.`
        : `At ${node} a client has waited long enough.`,
  follows: (node, by) => `${node} goes by what ${by} has set.`,
}
