import type { DiaryLine } from '../../../sim/model/shown/screen.ts'
import { isSound } from '../allows.ts'
import type { Action, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { deedOf } from './deed.ts'

/** What a bot notes of its own play. */
export const diaryIn =
  ({ diary }: DebriefWords) =>
  (self: Self, action: Action | null): DiaryLine | null => {
    const deed = action === null ? null : deedOf(self, action)
    if (action === null || deed === null) return null
    const isInMemory = 'durable' in action && !action.durable
    return {
      text: isInMemory ? `${diary.note(deed)} ${diary.inMemory}` : diary.note(deed),
      isClue: isInMemory || !isSound(self, action),
    }
  }
