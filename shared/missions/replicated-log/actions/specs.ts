import type { Mission } from '../../../sim/model/mission.ts'
import type { Action, Command, Disk, ReplicatedLog } from '../types.ts'

export type Specs<K extends Action['kind']> = Pick<Mission<ReplicatedLog>['actions'], K>

/** Adds an entry at the end of the log. */
export function write(disk: Disk, term: number, command: Command): void {
  disk.log.push({ written: ++disk.written, term, command })
}
