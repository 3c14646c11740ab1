import type { StudentCredentials } from '#shared/wire/work.ts'
import { pathTo } from './paths.ts'
import { formatSeatHash } from '../storage/seats.ts'

/**
 * Returns the root-relative URL of a student's personal link, which signs any browser in as that student. The token is
 * in the fragment, which browsers do not send to the server.
 */
export const personalUrl = (code: string, { student, token }: StudentCredentials): string =>
  pathTo(`/sheet?class=${code}${formatSeatHash({ name: student.name, token })}`)
