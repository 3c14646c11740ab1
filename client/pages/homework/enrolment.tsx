// Enrols a student by their typed name, asking first if it is the name of an absent student.

import { signal } from '@preact/signals'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { NamesakeDialog } from '../../components/identity/namesake-dialog.tsx'
import type { ApiResult } from '../../api/http.ts'
import { enrol } from '../../api/work.ts'
import { texts } from '#text/identity'

/** How long the start of a round waits for the server. Homework must also work when the server is unreachable. */
const WAIT_MS_MAX = 1_500

const question = signal<{ name: string; onAnswer: (isSame: boolean | null) => void } | null>(null)

/** Shows the question of `enrolByName` while there is one. */
export const EnrolmentQuestion = () => question.value && <NamesakeDialog {...question.value} />

/** Enrols a student. Stays pending while `EnrolmentQuestion` waits for an answer, and fails if the user gives none. */
export async function enrolByName(
  code: string,
  name: string,
  exercise: string,
): Promise<ApiResult<StudentCredentials>> {
  const result = await enrol(code, name, 'ask', exercise)
  if (!result.ok) return result
  if ('token' in result.value) return { ok: true, value: result.value }
  const isSame = await new Promise<boolean | null>(onAnswer => {
    question.value = { name, onAnswer }
  })
  question.value = null
  if (isSame === null) return { ok: false, reason: texts.namesake.unanswered, isNotFound: false }
  return enrol(code, name, isSame ? 'claim' : undefined, exercise)
}

/** Returns why an enrolment was refused. Returns null if it succeeded, or if the server does not respond in time. */
export async function waitForRefusal(enrolment: Promise<ApiResult<unknown>>): Promise<string | null> {
  const timeout = new Promise<null>(resolve => {
    setTimeout(() => resolve(null), WAIT_MS_MAX)
  })
  const result = (await Promise.race([enrolment, timeout])) ?? (question.peek() === null ? null : await enrolment)
  return result === null || result.ok || result.isTransient === true ? null : result.reason
}
