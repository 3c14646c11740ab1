import type { Mission } from './mission.ts'

/** The missions that a caller has loaded: all of them on the server, and usually one in a browser. */
export interface MissionsById {
  readonly [id: string]: Mission
}

/** Looks up an untrusted id, which may be the name of an inherited property such as `constructor`. */
export const findMission = (missions: MissionsById, id: string): Mission | undefined =>
  Object.hasOwn(missions, id) ? missions[id] : undefined
