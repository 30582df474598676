/** The layout of `--help`: commands are grouped by job, and options by topic. */
import { type Command, Help, type HelpConfiguration, Option } from 'commander';

/** The commands, and the options that several commands share, under their headings and in the order of the help. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Evaluate a first design:': ['new', 'run', 'limit', 'size', 'compare', 'report'],
  'Explore and edit a design:': ['open', 'estimate', 'sweep', 'models', 'validate', 'resolve'],
  'Test correctness:': ['hunt', 'replay', 'check', 'maelstrom', 'determinism'],
  'Start from measurements:': ['import', 'calibrate'],
  'Calculate without a scenario:': ['theory', 'partition', 'cache'],
  'Run on many machines:': ['worker', 'merge'],
  'Connect editors and assistants:': ['schema', 'mcp'],
  'Get help:': ['help'],
  'Search:': ['--goal', '--precision', '--confidence'],
  'Runs:': ['--runs', '--test-count', '--seed', '--until-ci', '--for', '--resume', '--shuffle-ties'],
  'Diagnosis:': ['--sensitivity', '--margin', '--mean-time', '--no-advice', '--no-shrink', '--shrink-for'],
  'Output:': ['--verbose', '--json', '--out', '--force', '--no-report', '--open'],
  'Additional files:': ['--png', '--junit', '--history', '--spans'],
  'Execution:': ['--jobs', '--on', '--shard', '--log-progress', '--engine', '--queue'],
};

const nameInGroups = (item: Command | Option) => (item instanceof Option ? item.long : item.name());

export const HELP_LAYOUT: HelpConfiguration = {
  helpWidth: 80,
  subcommandTerm: (command) => command.name(),
  // Commander orders groups by their first declaration, which would put the shared options above a command's own.
  groupItems(_declared, visible, headingOf) {
    const listed = Object.values(GROUPS).flat();
    const own = visible.filter((item) => !listed.includes(nameInGroups(item)!));
    const groups = new Help().groupItems(own, own, headingOf);
    for (const [heading, names] of Object.entries(GROUPS)) {
      const items = names.flatMap((name) => visible.filter((item) => nameInGroups(item) === name));
      if (items.length > 0) groups.set(heading, items);
    }
    return groups;
  },
};
