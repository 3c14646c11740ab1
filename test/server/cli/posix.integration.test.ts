// The command line with a POSIX shell, devices and file names. The fast tier also runs on Windows, which lacks them.

import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { BUILT_PROGRAM, programEnvironment } from '../../helpers/built-program.ts'
import { netsplit } from './run.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

const folder = temporaryFolder()

describe.skipIf(process.platform === 'win32')('netsplit', () => {
  test('prints a command that quotes any file name correctly for the shell', async () => {
    for (const name of [
      'plain.jsonl',
      'a b/two words.jsonl',
      "it's $HOME.jsonl",
      '-dash.jsonl',
      'back\\slash "quoted" `x`!.jsonl',
      'Übung 1.jsonl',
    ]) {
      mkdirSync(join(folder, 'a b'), { recursive: true })
      const { out } = await netsplit(['sim', '--minutes', '1', `--out=${name}`], folder)
      const [, text = ''] = /npm run -s netsplit -- (replay .*)$/m.exec(out) ?? []
      const shellArgs = execFileSync('/bin/sh', ['-c', `printf '%s\\n' ${text}`], { encoding: 'utf8' }).split('\n')
      expect(shellArgs.slice(0, -1)).toHaveLength(2)
      expect((await netsplit(shellArgs.slice(0, -1), folder)).status).toBe(0)
      expect(join(folder, shellArgs[1] ?? '')).toBe(join(folder, name))
    }
  })

  test.each([
    ['a device without end', '/dev/zero', 'it is a device'],
    ['a name that is too long', 'x'.repeat(300), 'its name is too long'],
  ])('refuses to replay %s', async (_, file, reason) =>
    expect(await netsplit(['replay', file])).toEqual({
      status: 2,
      out: '',
      err: `netsplit: Cannot read ${file}: ${reason}.\n`,
    }),
  )

  test.skipIf(!existsSync('/dev/full')).each(['plan --random 1', 'export round.jsonl --format facts'])(
    '%s exits 2 with one line if stdout is a full disk',
    async command => {
      await netsplit(['sim', '--minutes', '1', '--out', 'round.jsonl'], folder)
      const { status, stderr } = spawnSync(`"${process.execPath}" "${BUILT_PROGRAM}" ${command} > /dev/full`, {
        shell: true,
        encoding: 'utf8',
        env: programEnvironment({ INIT_CWD: folder }),
      })
      expect([status, stderr]).toEqual([2, 'netsplit: Cannot write the output: the disk is full.\n'])
    },
  )
})
