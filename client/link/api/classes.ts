import type { ClassGlance, OpenedClass } from '#shared/wire/messages.ts'
import { askServer } from './http.ts'
import { texts } from '../../texts/common.ts'
import { PHASES } from '#shared/classroom/phase.ts'

/** What the two pages that have no room yet ask of the server by HTTP. No SDK here: the join page must stay light. */
const answerMsMax = 10_000

/** Opens a class. Throws an error whose message is a sentence for the page. */
export async function openClass(title: string): Promise<OpenedClass> {
  const told = await askServer<OpenedClass>('/api/classes', { method: 'POST', body: { title }, answerMsMax })
  if (!told.ok) throw new Error(told.reason)
  if (typeof told.value.secret !== 'string') throw new Error(texts.link.noAnswerTry)
  return told.value
}

/** What the class with this code is, or null if there is none. Throws a sentence for the page when nobody can tell. */
export async function glance(code: string): Promise<ClassGlance | null> {
  const told = await askServer<ClassGlance>(`/api/classes/${encodeURIComponent(code)}`, { answerMsMax })
  if (!told.ok && !told.gone) throw new Error(told.reason)
  if (told.ok && !PHASES.includes(told.value.phase)) throw new Error(texts.link.noAnswerTry)
  return told.ok ? told.value : null
}
