/**
 * The only script of a report, which saves a chart as SVG, PNG or Vega-Lite. Where scripts do not run, as in email, the
 * buttons stay hidden and everything else works.
 */
import { createHash } from 'node:crypto';

export const SAVE_SCRIPT = `
const formats = {
  svg(figure) {
    const picture = figure.querySelector('.picture > *');
    return picture.src ? decodeURIComponent(picture.src.slice(picture.src.indexOf(',') + 1)) : new XMLSerializer().serializeToString(picture);
  },
  async png(figure) {
    const image = new Image();
    image.src = 'data:image/svg+xml,' + encodeURIComponent(formats.svg(figure));
    await image.decode();
    const canvas = new OffscreenCanvas(2 * image.width, 2 * image.height);
    canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
    return canvas.convertToBlob();
  },
  'vl.json': (figure) => figure.querySelector('template').content.textContent,
};
for (const button of document.querySelectorAll('.save button')) {
  button.parentElement.hidden = false;
  button.onclick = async () => {
    const figure = button.closest('figure');
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([await formats[button.value](figure)]));
    link.download = figure.id + '.' + button.value;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60000);
  };
}
`;

/** The directive of the content security policy that allows this script, and no other. */
export const SCRIPT_POLICY = `script-src 'sha256-${createHash('sha256').update(SAVE_SCRIPT).digest('base64')}'`;
