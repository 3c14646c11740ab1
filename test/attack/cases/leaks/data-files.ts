import { spawnSync } from 'node:child_process'
import { chmodSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { netsplit } from '../../../server/cli/run.ts'
import { openClassAt } from '../../../server/harness/classroom.ts'
import { REPO_ROOT } from '../../../helpers/repo-root.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const pathsIn = (folder: string): string[] =>
  ['', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].map(name => join(folder, name))

function assertPrivate(folder: string, when: string): void {
  const readable = pathsIn(folder).filter(path => (statSync(path).mode & 0o077) !== 0)
  assertBlocked(readable.length === 0, `${when}, others can read ${readable.join(', ')}`)
}

export const dataFiles: Attack = {
  description: "another account on the machine reads students' data, or finds it in the published repository",
  async run({ startServer }) {
    const first = await startServer()
    const { folder } = first
    await openClassAt(first.url)
    assertPrivate(folder, 'in a new folder')
    await first.end()

    for (const path of pathsIn(folder)) chmodSync(path, path === folder ? 0o755 : 0o644)
    await openClassAt((await startServer({ folder })).url)
    assertPrivate(folder, 'after an upgrade')

    const restore = 'restore copy --data trial --replace'
    for (const command of ['backup copy --data .', restore, restore, 'sim --out round.jsonl']) {
      const { status, err } = await netsplit(command.split(' '), folder)
      assertBlocked(status === 0, err)
      assertPrivate(folder, `after ${command}`)
    }

    // Status 1 means "not ignored". Outside a clone there is nothing to publish, and the status is 128.
    for (const path of ['deploy/netsplit.backup', 'netsplit.dump', 'any/netsplit.sqlite-wal'])
      assertBlocked(spawnSync('git', ['check-ignore', path], { cwd: REPO_ROOT }).status !== 1, `Git would add ${path}`)
    return 'new, upgraded and restored data is private, and Git ignores it'
  },
}
