// Prints what the page makes of a history: node availability.mjs MODULE EVENTS SERVES-SINCE
// An event is SECOND:KIND[:RESOURCE]. The service has the members a and b, and two days of 100 s are shown.
import { argv, stdout } from 'node:process';
import { pathToFileURL } from 'node:url';

const [file, story, servesSince] = argv.slice(2);
/** @param {string} second */
const time = second => new Date(Math.round(1000 * Number(second))).toISOString();
const events = story.split(' ').filter(Boolean).map(word => word.split(':')).map(([second, kind, detail]) =>
  ({ index: Number(second), at: time(second), kind, resources: [detail], unnoticed: detail, since: kind === 'gap' ? time(detail) : undefined }));

const { days, past, percent } = await import(pathToFileURL(file).href);
const members = ['a', 'b'].map(id => ({ id, servesSince: servesSince ? 1000 * Number(servesSince) : undefined }));
const found = days(past(events, text => 1000 * parseFloat(text)), members, [0, 100000, 200000]);
stdout.write(found.map(({ served, down }) => `${served / 1000}+${down / 1000}`).join(' '));
stdout.write(` ${percent(found[0].served + found[1].served, found[0].down + found[1].down)}`);
