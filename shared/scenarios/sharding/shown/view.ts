import type { Scenario } from '../../../sim/model/scenario.ts'
import type { PeerView, StudentView, Told } from '../../../sim/model/shown/screen.ts'
import type { Letter, NodeId, OpenRequest } from '../../../sim/model/types.ts'
import { heardView } from '../../last-heard.ts'
import { isHandFree } from '../actions/in-hand.ts'
import { endsMove } from '../actions/letters.ts'
import { askedOf, hasOffered, hotRange, isSilent, lineOf } from '../load.ts'
import { shouldGive, shouldHelp } from '../rules.ts'
import { newsIn, nextHop, ownedBy, rangeOf, takenOf, timeOf } from '../state.ts'
import type { Message, Operation, Self, Sharding } from '../types.ts'
import type { ShardingWords } from '../words/en.ts'

type Say = ShardingWords['screen']

const peerView = (self: Self, peer: NodeId, say: Say): PeerView => ({
  ...heardView(self.memory.heardAtMs, peer, say.owns(ownedBy(self, peer))),
  patienceMs: timeOf(self, 'silenceMs'),
})

/** The facts that matter most now; never what to do about them. */
function nowOf(self: Self, say: Say): Pick<StudentView, 'now' | 'nowAbout'> {
  const { disk, memory } = self,
    { hand } = memory
  if (hand !== null) return { now: hand.holds === 'help' ? say.helpWhom : say.giveWhom(hand.holds) }
  if (disk.leaving !== null) return { now: say.onItsWay(disk.leaving.shard.range, disk.leaving.to) }
  const hot = hotRange(self),
    asked = disk.held.reduce((sum, { range }) => sum + askedOf(self, range), 0),
    helper = self.peers.find(peer => hasOffered(self, peer) && !isSilent(self, peer)),
    facts = [
      hot !== null ? say.hot(hot, askedOf(self, hot), asked) : memory.crowdedAtMs === null ? null : say.crowded,
      helper === undefined ? null : say.offers(helper),
    ].filter(one => one !== null)
  if (facts.length > 0) return { now: facts.join(' '), ...(shouldGive(self) ? { nowAbout: 'pick' } : {}) }
  if (shouldHelp(self)) return { now: disk.held.length === 0 ? say.noRange : say.hasRoom, nowAbout: 'volunteer' }
  return { now: disk.held.length === 0 ? say.noRange : say.keepsUp }
}

const view = (self: Self, say: Say): StudentView => ({
  role: say.role(self.disk.held.length),
  fill: self.disk.held.length === 0 ? 'empty' : 'third',
  pennant: false,
  plate: [
    { label: say.plate.ranges, value: self.disk.held.map(({ range }) => range).join(' ') || '-', where: 'disk' },
    { label: say.plate.line, value: String(lineOf(self).length), where: 'memory' },
  ],
  peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, say)])),
  ring: null,
  ...nowOf(self, say),
})

function tellLetter(self: Self, { from, message, atMs }: Letter<Message>, say: Say): Told {
  switch (message.kind) {
    case 'move': {
      const { range, epoch } = message.shard
      const had = say.had(takenOf(self, range))
      return {
        text: say.sends(from, range, epoch),
        why: isHandFree(self) ? had : `${had} ${say.finishFirst}`,
        stale: false,
      }
    }
    case 'have':
      return { text: say.has(from, message.range), why: null, stale: !endsMove(self, message) }
    case 'map':
      return { text: say.map(from), why: null, stale: newsIn(self, message.map).length === 0 }
    case 'help':
      return {
        text: say.hasRoomToo(from),
        why: null,
        stale: self.memory.offeredAtMs[from] !== atMs || !hasOffered(self, from),
      }
  }
}

function holdOf(self: Self, { n, operation }: OpenRequest<Operation>, say: Say): string {
  const range = rangeOf(operation),
    place = lineOf(self).findIndex(one => one.n === n),
    owner = nextHop(self, range),
    { leaving } = self.disk
  if (place >= 0) return say.inLine(range, place + 1)
  if (owner !== null) return say.belongsTo(range, owner)
  return leaving?.shard.range === range ? say.hasLeft(range, leaving.to) : say.isComing(range)
}

/** All that a screen says beside the drawing, in the words of a language. */
export const tellingIn = (
  say: Say,
): Pick<Scenario<Sharding>, 'view' | 'tellLetter' | 'tellRequest' | 'tellReply' | 'tellOperation' | 'badge'> => ({
  view: self => view(self, say),
  tellLetter: (self, letter) => tellLetter(self, letter, say),
  tellRequest: (self, request) => ({ command: say.command(request.operation), hold: holdOf(self, request, say) }),
  tellReply: say.replied,
  tellOperation: say.command,
  badge: ({ disk: { held } }) => ({
    fill: held.length === 0 ? 'empty' : 'third',
    pennant: false,
    tab: held.length === 0 ? '' : String(held.length),
    words: say.owns(held.map(({ range }) => range)),
  }),
})
