import type { BotLogLine } from '../../../sim/model/view/screen.ts'
import { messageOf, requestOf } from '../../usual/in-hand.ts'
import { isSound } from '../allows.ts'
import { endOf, keptBy, lastOf } from '../log.ts'
import { answerFor, copiesOf } from '../state.ts'
import type { Action, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { spotIn } from './truth.ts'

function noteOf(self: Self, action: Action, say: DebriefWords['botLog']): string | null {
  const { log } = self.disk
  switch (action.kind) {
    case 'grant':
    case 'deny': {
      const { from, body } = messageOf(self, action.letter, 'ask-vote')
      return body.term < self.disk.term ? null : `${say.logs(from, body.last, lastOf(log))} ${say[action.kind]}`
    }
    case 'take':
    case 'cut':
    case 'refuse': {
      const { body } = messageOf(self, action.letter, 'append')
      const dropped = action.kind === 'cut' ? log.length - keptBy(log, body) : 0
      if (body.commands.length === 0 && dropped === 0) return null
      const does =
        action.kind === 'refuse'
          ? say.refuse
          : dropped > 0
            ? say.cut(dropped)
            : action.durable
              ? say.take
              : say.takeUnsaved
      return `${say.letter(body.prev, endOf(body), lastOf(log))} ${does}`
    }
    case 'commit':
      return say.commit(spotIn(self, action.index), copiesOf(self, action.index), self.disk.term)
    case 'answer': {
      const request = requestOf(self, action.request)
      return say.answer(request.operation, answerFor(self, request)?.index ?? null)
    }
    default:
      return null
  }
}

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const text = action === null ? null : noteOf(self, action, botLog)
    return action === null || text === null ? null : { text, isClue: !isSound(self, action) }
  }
