// Exits on a Node.js that is too old. This file and those that import it are plain JavaScript that Node 12 can parse.

/** The same version as `engines` in package.json. */
const MAJOR_MIN = 26

if (Number.parseInt(process.versions.node, 10) < MAJOR_MIN) {
  console.error(
    `Netsplit needs Node.js ${MAJOR_MIN} or newer, but this is ${process.versions.node}: install it from https://nodejs.org.`,
  )
  process.exit(2)
}
