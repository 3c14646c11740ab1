import type { StudentCredentials } from '#shared/wire/work.ts'
import { pathTo } from './paths.ts'
import { formatSeatHash } from '../storage/seats.ts'
import type { SavedSeat } from '../storage/seats.ts'

/**
 * Returns the URL of the play page. If the seat could not be saved, the name goes in the fragment and lasts until the
 * tab closes.
 */
export function playUrl(code: string, name: string, isSaved: boolean): string {
  return pathTo(`/play?code=${code}${isSaved ? '' : `#name=${encodeURIComponent(name)}`}`)
}

/** Returns the URL at which an instructor's browser plays the trial student. Any other browser gets the join page. */
export const trialUrl = (code: string): string => pathTo(`/play?code=${code}&trial`)

/**
 * Returns a URL that restores a seat in any browser. The token is in the fragment, which browsers do not send to the
 * server.
 */
export const seatUrl = (code: string, seat: SavedSeat): string => pathTo(`/play?code=${code}${formatSeatHash(seat)}`)

/**
 * Returns the root-relative URL of a student's personal link, which signs any browser in as that student. The token is
 * in the fragment, which browsers do not send to the server.
 */
export const personalUrl = (code: string, { student, token }: StudentCredentials): string =>
  pathTo(`/sheet?class=${code}${formatSeatHash({ name: student.name, token })}`)
