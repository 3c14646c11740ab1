import type { ClassGlance, OpenedClass } from '#shared/wire/messages.ts'
import { askServer } from './http.ts'
import { texts } from '../../texts/common.ts'
import { PHASES } from '#shared/classroom/phase.ts'

/**
 * HTTP requests of the pages that have not joined a room yet. Do not import the Colyseus SDK here: the join page must
 * stay small.
 */
const answerMsMax = 10_000

/** Creates a class. Throws an error whose message can be shown to the user. */
export async function openClass(title: string): Promise<OpenedClass> {
  const told = await askServer<OpenedClass>('/api/classes', { method: 'POST', body: { title }, answerMsMax })
  if (!told.ok) throw new Error(told.reason)
  if (typeof told.value.secret !== 'string') throw new Error(texts.link.noAnswerTry)
  return told.value
}

/**
 * Returns a class's summary, or null if it does not exist. Other failures throw an error that can be shown to the user.
 */
export async function glance(code: string): Promise<ClassGlance | null> {
  const told = await askServer<ClassGlance>(`/api/classes/${encodeURIComponent(code)}`, { answerMsMax })
  if (!told.ok && !told.gone) throw new Error(told.reason)
  if (told.ok && !PHASES.includes(told.value.phase)) throw new Error(texts.link.noAnswerTry)
  return told.ok ? told.value : null
}
