// Builds deploy/Dockerfile and runs its containers with Buildah, which needs neither a daemon nor a registry. The base
// image stands in for the official one: Debian, Node from conda-forge, and the user `node`. Containers are isolated
// by `chroot`, so they share this machine's network and process ids.

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual, promisify } from 'node:util'
import killTree from 'tree-kill'
import { closeLater, temporaryFolder } from '../helpers/cleanup.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'

const CACHE = join(REPO_ROOT, '.cache', 'containers')
const DOCKERFILE = 'deploy/Dockerfile'
const UNUSED_PATHS = ['var/lib/apt', 'var/cache', 'usr/share/doc', 'usr/share/locale', 'usr/share/man']
const IMAGE = 'localhost/netsplit'

/** Runs a program in the repository, and returns its output. Rejects if it fails. */
export async function run([program = '', ...args]: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
  const options = { cwd: REPO_ROOT, env: { ...process.env, ...env }, maxBuffer: 100_000_000 }
  return (await promisify(execFile)(program, args, options)).stdout.trim()
}

const installFromConda = (prefix: string, ...args: string[]): Promise<string> =>
  run(['micromamba', 'create', '--yes', '--prefix', prefix, '--override-channels', '--channel=conda-forge', ...args])

/** Returns the path of Docker Compose, which it installs at the first call. */
export async function installCompose(): Promise<string> {
  const program = join(CACHE, 'compose', 'bin', 'docker-compose')
  if (!existsSync(program)) await installFromConda(join(CACHE, 'compose'), 'docker-compose')
  return program
}

/** Returns an archive with the files of a base image. It downloads them from this machine's mirrors only once. */
async function createBaseArchive(nodeVersion: string, release: string): Promise<string> {
  const archive = join(CACHE, `node-${nodeVersion}-${release}.tar`)
  if (existsSync(archive)) return archive
  const root = join(temporaryFolder('base'), 'root')
  const mirrors = await run(['apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Label: Debian'])
  await run(['debootstrap', '--variant=minbase', release, root, ...mirrors.split('\n', 1).filter(Boolean)])
  await installFromConda(
    join(root, 'opt/node'),
    '--relocate-prefix=/opt/node',
    '--always-copy',
    `nodejs=${nodeVersion}`,
  )
  await run([
    'chroot',
    root,
    'sh',
    '-c',
    'ln -s /opt/node/bin/node /opt/node/bin/npm /usr/local/bin && useradd -m -u 1000 node',
  ])
  mkdirSync(CACHE, { recursive: true })
  await run(['tar', '-cf', `${archive}.partial`, '-C', root, ...UNUSED_PATHS.map(path => `--exclude=./${path}`), '.'])
  renameSync(`${archive}.partial`, archive)
  return archive
}

interface ImageConfig {
  Cmd: string[]
  Healthcheck: { Test: string[] }
  Volumes: Record<string, object>
}

export interface Container {
  /** The command line that runs a program in the container, as the image's user. Append the program to it. */
  readonly exec: readonly string[]
  /** The user id of the server's process. */
  uid(): Promise<number>
  /** Sends SIGTERM to the image's command, as Docker does, and resolves to its exit status. */
  stop(): Promise<number | null>
}

/** Returns the id of the descendant of a process that runs with `args`. Throws if there is none. */
async function findDescendant(ancestor: number, args: readonly string[]): Promise<number> {
  const pids = [String(ancestor)]
  for (const pid of pids) {
    if (isDeepStrictEqual(readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').slice(1, -1), args))
      return Number(pid)
    pids.push(...(await run(['pgrep', '--parent', pid])).split('\n'))
  }
  throw new Error('The container does not run its command.')
}

/** The built image. The caller must call `remove`. */
export class Image {
  readonly #folder = temporaryFolder('image')
  readonly #buildah = [
    'buildah',
    '--storage-driver=vfs',
    `--root=${this.#folder}/root`,
    `--runroot=${this.#folder}/run`,
  ]

  async build(): Promise<void> {
    const from = /^FROM (node:(\d+)-(\w+)-slim)/m.exec(readFileSync(join(REPO_ROOT, DOCKERFILE), 'utf8'))
    const [, baseName = '', nodeVersion = '', release = ''] = from ?? []
    const base = await this.#run('from', 'scratch')
    await this.#run('add', base, await createBaseArchive(nodeVersion, release), '/')
    await this.#configureNpm(await this.#run('mount', base))
    await this.#run('config', '--env=PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', base)
    await this.#run('commit', '--rm', base, `docker.io/library/${baseName}`)
    // Only Docker's format has health checks.
    const options = ['--isolation=chroot', '--pull-never', '--format=docker', `--ignorefile=${DOCKERFILE}.dockerignore`]
    await this.#run('build', ...options, `--file=${DOCKERFILE}`, `--tag=${IMAGE}`, '.')
  }

  /** Lets npm in the base image reach the registry that this machine uses. */
  async #configureNpm(root: string): Promise<void> {
    const lines = [`registry=${await run(['npm', 'config', 'get', 'registry'])}`]
    const certificates = await run(['npm', 'config', 'get', 'cafile'])
    if (existsSync(certificates)) {
      copyFileSync(certificates, join(root, 'root/certificates.pem'))
      lines.push('cafile=/root/certificates.pem')
    }
    writeFileSync(join(root, 'root/.npmrc'), lines.join('\n'))
  }

  /** Deletes all images and containers. Each is a full copy, so that can take minutes. */
  async remove(): Promise<void> {
    await run(['rm', '-rf', join(this.#folder, 'root')])
  }

  #run(...args: string[]): Promise<string> {
    return run([...this.#buildah, ...args])
  }

  async config(): Promise<ImageConfig> {
    return (JSON.parse(await this.#run('inspect', '--type=image', IMAGE)) as { Docker: { config: ImageConfig } }).Docker
      .config
  }

  /**
   * Starts a new container with the image's user and command, and with the directory `volume` at `/data`. As in Docker,
   * a new volume begins as a copy of the image's directory, with its owner.
   */
  async start(volume: string, settings: Record<string, string>): Promise<Container> {
    const { Cmd: command } = await this.config()
    const container = await this.#run('from', '--pull-never', IMAGE)
    if (!existsSync(volume)) await run(['cp', '-a', join(await this.#run('mount', container), 'data'), volume])
    // Buildah would mount a volume of its own over ours.
    const variables = Object.entries(settings).map(([name, value]) => `--env=${name}=${value}`)
    await this.#run('config', '--volume=/data-', ...variables, container)
    const exec = [...this.#buildah, 'run', '--isolation=chroot', `--volume=${volume}:/data`, container, '--']
    const child = spawn('buildah', [...exec.slice(1), ...command], { stdio: ['ignore', 'ignore', 'inherit'] })
    const exited = once(child, 'exit').then(([status]) => status as number | null)
    closeLater(() => {
      if (child.exitCode === null) killTree(Number(child.pid), 'SIGKILL')
      return exited
    })
    const serverPid = (): Promise<number> => findDescendant(Number(child.pid), command.slice(1))
    return {
      exec,
      uid: async () => Number(await run(['ps', '-o', 'uid=', String(await serverPid())])),
      async stop() {
        process.kill(await serverPid(), 'SIGTERM')
        return exited
      },
    }
  }
}
