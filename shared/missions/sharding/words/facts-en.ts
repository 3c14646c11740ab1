import type { FactWords as Words } from '../../tell-facts.ts'
import type { Action, Message } from '../types.ts'

/** What happens in this mission, for who sees the whole cluster. */
export type FactWords = Words<Action, Message>

function told(message: Message): string {
  switch (message.kind) {
    case 'move':
      return `range ${message.shard.range}, epoch ${message.shard.epoch}`
    case 'have':
      return `word that range ${message.range} has arrived, epoch ${message.epoch}`
    case 'map':
      return 'a map'
    case 'help':
      return 'an offer of help'
  }
}

export const english: FactWords = {
  decided(node, action) {
    switch (action.kind) {
      case 'serve':
        return `${node} serves a client.`
      case 'redirect':
        return `${node} looks the owner up in its map.`
      case 'pick':
        return `${node} picks range ${action.range} to give away.`
      case 'give':
        return `${node} stops serving the range, and gives it to ${action.to}.`
      case 'volunteer':
        return `${node} wants to help somebody.`
      case 'offer':
        return `${node} offers help to ${action.to}.`
      case 'put-back':
        return `${node} changes its mind.`
      case 'serve-on':
        return `${node} goes on serving the range that has left.`
      case 'take':
        return `${node} takes the range over.`
      case 'confirm':
        return `${node} says that it has the range, and takes nothing.`
      case 'forget':
        return `${node} throws its old copy away.`
      case 'forget-early':
        return `${node} throws its copy away without waiting for a word.`
      case 'learn':
        return `${node} updates its map.`
      case 'repeat':
        return `${node} sends the range once more.`
      case 'tell':
        return `${node} sends its map to all.`
      case 'set-line':
        return `${node} gives a range away when ${action.crowdedFrom} wait, from now on.`
    }
  },
  sent: (from, to, message) => `${from} sends ${to} ${told(message)}.`,
  arrived: (at, from, message) => `${at} gets from ${from} ${told(message)}.`,
  rang: (node, timer) =>
    ({
      desk: `The desk of ${node} is free.`,
      picked: `${node} has to say who gets the range.`,
      volunteered: `${node} has to say whom it helps.`,
      surplus: `${node} has more than its share.`,
      calm: `${node} has room at its desk.`,
      repeat: `${node} has no word of the range that it sent.`,
      tell: `It is time for the map of ${node}.`,
    })[timer] ?? null,
}
