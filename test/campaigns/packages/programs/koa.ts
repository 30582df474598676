import Koa from 'koa';

new Koa()
  .use(async (context, next) => {
    context.state.text = context.path.slice(1);
    await next();
  })
  .use((context) => {
    context.body = context.state.text;
  })
  .listen(3000);
