// Runs commands as a user would: on the machine's own Node, without this project's packages or npm variables.

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { delimiter } from 'node:path'

const PROJECT_VARIABLES =
  /^(?:npm_(?!config_)|npm_config_local_prefix$|INIT_CWD$|NETSPLIT_DATA$|NODE_(?:ENV|OPTIONS|PATH)$)/

function environment(extra: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(([name]) => !PROJECT_VARIABLES.test(name))
  const path = (process.env['PATH'] ?? '').split(delimiter).filter(folder => !folder.includes('node_modules'))
  return { ...Object.fromEntries(inherited), PATH: path.join(delimiter), ...extra }
}

export interface Output {
  status: number
  stdout: string
  stderr: string
}

/** Runs a command in `cwd` until it exits. */
export const run = (cwd: string, [program = '', ...args]: string[], env: NodeJS.ProcessEnv = {}): Promise<Output> =>
  new Promise(resolve => {
    execFile(program, args, { cwd, env: environment(env) }, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : Number(error.code), stdout, stderr }),
    )
  })

export interface StartedServer {
  url: string
  /** What the command printed until the server was ready. */
  output: string
  stop(): Promise<void>
}

/** Runs a command that starts a server on a free loopback port. Rejects with its output if it exits first. */
export function serve(
  cwd: string,
  [program = '', ...args]: string[],
  env: NodeJS.ProcessEnv = {},
): Promise<StartedServer> {
  // In its own process group, because npm does not forward signals through its shell.
  const child = spawn(program, args, {
    cwd,
    env: environment({ PORT: '0', HOST: '127.0.0.1', ...env }),
    detached: true,
  })
  const closed = once(child, 'close')
  const stop = async (): Promise<void> => {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, 'SIGKILL')
    await closed
  }
  let output = ''
  return new Promise((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text: Buffer) => {
        output += text.toString()
        const port = /ready on this machine: +http:\/\/localhost:(\d+)\//.exec(output)?.[1]
        if (port !== undefined) resolve({ url: `http://127.0.0.1:${port}`, output, stop })
      })
    closed.then(() => reject(new Error(`${program} exited:\n${output}`)), reject)
  })
}
