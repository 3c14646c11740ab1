import { useEffect, useState } from 'preact/hooks'
import { exercisePath, roundItemOf } from '../../../shared/wire/homework.ts'
import { itemKey } from '../../../shared/wire/work.ts'
import type { OwnWork } from '../../../shared/wire/work.ts'
import { askOwnWork } from '../../link/api/work.ts'
import { pathTo } from '../../link/page/paths.ts'
import { texts } from '../../texts/homework.ts'
import { exerciseTitle, momentText } from './exercise-words.ts'
import './open-homework.css'

/** Homework that is set at the end of a lesson is on the students' pages before they leave. In ms. */
const ASK_EVERY_MS = 20_000
/** What is past its last day is listed for so long yet, unless it is handed in. In ms. */
const OVERDUE_MS = 14 * 86_400_000

/** The homework that the student with this token can do; nothing where there is none. */
export function OpenHomework({ code, token }: { code: string; token: string }) {
  const [own, setOwn] = useState<OwnWork | null>(null)
  useEffect(() => {
    const ask = async (): Promise<void> => {
      const told = await askOwnWork({ code, key: token })
      if (told.ok) setOwn(told.value)
      else if (told.passing !== true) clearInterval(timer)
    }
    const timer = setInterval(() => document.hidden || void ask(), ASK_EVERY_MS)
    void ask()
    return () => clearInterval(timer)
  }, [code, token])
  const handed = new Set(own?.pieces.filter(one => one.handed !== null).map(({ item }) => itemKey(item))),
    open = (own?.exercises ?? [])
      .map(exercise => ({
        exercise,
        isDone: handed.has(itemKey(roundItemOf(exercise))),
        lateMs: Date.now() - exercise.dueAtMs,
      }))
      .filter(({ isDone, lateMs }) => lateMs <= (isDone ? 0 : OVERDUE_MS))
  if (open.length === 0) return null
  return (
    <ul class="open-homework" aria-label={texts.title}>
      {open.map(({ exercise, isDone, lateMs }) => (
        <li key={exercise.id}>
          <a href={pathTo(exercisePath(code, exercise))} target="_blank" rel="noopener">
            {texts.title}: {exerciseTitle(exercise)}
          </a>{' '}
          <small>
            {isDone ? texts.open.done : lateMs > 0 ? texts.open.overdue : texts.open.due(momentText(exercise.dueAtMs))}
          </small>
        </li>
      ))}
    </ul>
  )
}
